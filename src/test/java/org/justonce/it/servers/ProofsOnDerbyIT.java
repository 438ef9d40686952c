package org.justonce.it.servers;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.TestBed;

/** The proofs with everything embedded, as a newcomer runs it. */
@OnLibertyOnly("Derby")
@Tag("landing")
class ProofsOnDerbyIT extends ProofsContract {

  ProofsOnDerbyIT(TestBed bed) {
    super(bed, bed.onDerby());
  }

  /**
   * By another version of the order than its payment expects: a trigger that fails itself leaves
   * indexes closed in Derby's prepared statements.
   */
  @Override
  List<String> failUntilAFailureIsNoted(String messageId) {
    return List.of(
        """
        CREATE TRIGGER out_of_order AFTER INSERT ON payment REFERENCING NEW AS paid FOR EACH ROW
        WHEN (paid.provider = '%s'
          AND NOT EXISTS (SELECT 1 FROM message_failure WHERE message_id = '%s'))
        UPDATE customer_order SET version = version + 1 WHERE id = paid.order_id"""
            .formatted(OUT_OF_ORDER, messageId));
  }
}
