-- Until V73, the triggers call add_reserved_units. Running nodes must be able to, also if PUBLIC may execute nothing.
DO $$ DECLARE writer regrole; BEGIN
  FOR writer IN SELECT grantee FROM pg_class, aclexplode(relacl) WHERE oid = 'customer_order'::regclass AND privilege_type = 'UPDATE'
      AND grantee <> 0 AND NOT has_function_privilege(grantee, 'add_reserved_units'::regproc, 'EXECUTE') LOOP
    EXECUTE format('GRANT EXECUTE ON FUNCTION add_reserved_units TO %s', writer);
  END LOOP;
END $$
