-- Why the destination of a reply takes nothing.
ALTER TABLE reply ADD COLUMN failure VARCHAR(1024);
