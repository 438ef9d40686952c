package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.admin.api.RecordSearch;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.RecordCursor;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.paging.QueryParameter;
import org.justonce.security.KeyScopes;

/** The idempotency records in the console. */
@Named("records")
@RequestScoped
public class RecordsPage extends ListPage<StoredRecord> {

  @Inject private IdempotencyRecords records;
  @Inject private KeyScopes scopes;

  @Override
  protected List<StoredRecord> readRows(String after, int limit) {
    RecordSearch search =
        new RecordSearch(
            PageParameters.text("tenant"),
            PageParameters.text("key"),
            PageParameters.text("state"),
            null,
            null);
    return records.list(
        search.filter(scopes), QueryParameter.cursor(after, RecordCursor::decode), limit);
  }

  @Override
  protected String cursor(StoredRecord row) {
    return row.cursor().encode();
  }

  @Override
  protected List<FileColumn<StoredRecord>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Created"), StoredRecord::createdAt),
        new FileColumn<>("Tenant", row -> row.id().tenant()),
        new FileColumn<>("Key", row -> row.id().key()),
        new FileColumn<>("State", row -> new Labels().of(row.state())),
        new FileColumn<>("Response status", StoredRecord::status),
        new FileColumn<>(BusinessTime.withZoneName("Expires"), StoredRecord::expiresAt));
  }

  public StoredRecord.State[] getStates() {
    return StoredRecord.State.values();
  }
}
