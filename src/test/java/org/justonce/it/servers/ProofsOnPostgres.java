package org.justonce.it.servers;

import java.util.List;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** The proofs with what they need of PostgreSQL. */
abstract class ProofsOnPostgres extends ProofsContract {
  ProofsOnPostgres(TestBed bed, Site site) {
    super(bed, site);
  }

  @Override
  List<String> failUntilAFailureIsNoted(String messageId) {
    return List.of(
        """
        CREATE FUNCTION out_of_order() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN
           IF NOT EXISTS (SELECT 1 FROM message_failure WHERE message_id = ''%s'') THEN
             RAISE check_violation;
           END IF;
           RETURN NEW;
         END'"""
            .formatted(messageId),
        """
        CREATE TRIGGER out_of_order BEFORE INSERT ON payment FOR EACH ROW
        WHEN (NEW.provider = '%s') EXECUTE FUNCTION out_of_order()"""
            .formatted(OUT_OF_ORDER));
  }
}
