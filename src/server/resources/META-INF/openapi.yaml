# x-problems: codes of the problems that an operation answers with; replaced by full answers when the document is served, which also adds
# what a key does to each protected operation.
# A field of a request has no `default`, because generators then make it mandatory.
openapi: 3.1.0
info:
  title: Justonce
  version: "1"
  description: >-
    Orders and payments in which every business effect happens exactly once. Each operation but an inbound webhook rejects an unknown, empty or
    repeated query parameter with 400 `invalid-parameter`. One without a request body takes none, or `{}`.
    A boolean that a request's body leaves out is false, unless its description says otherwise. A response field is optional if it depends on
    the case, or if it is missing when a response that an earlier release stored is replayed.
    The examples work on the development server: authorize with `demo-key-a`, or with `demo-key-ops` for products and admin operations.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
externalDocs:
  description: The idempotency policy of this server
  url: /policy/idempotency
x-problems: [invalid-parameter, unauthenticated, forbidden, too-many-failed-logins, not-acceptable, internal-error, store-unavailable, overloaded]
security:
  - apiKey: []
tags:
  - name: orders
    description: Place, read and cancel orders.
  - name: payments
    description: Record payments for orders.
  - name: products
    description: Make and change products, and move their stock.
  - name: refunds
    description: Money of paid orders that goes back to the customer.
  - name: payment requests
    description: Open payments at a provider.
  - name: callbacks
    description: For payment providers, which report what happened to a payment.
  - name: webhook endpoints
    description: Events of your orders, sent to your URL.
  - name: events
    description: What Justonce posts to your webhook endpoint, signed as Standard Webhooks 1.0 describes. An event can arrive twice.
  - name: admin orders
    description: Orders of all tenants.
  - name: admin payments
    description: Payments of all tenants, and those that could not be applied to an order.
  - name: admin approvals
    description: Large amounts that wait for a second person.
  - name: admin dead letters
    description: Messages that the broker gave up.
  - name: admin outbox
    description: Events on their way to the broker.
  - name: admin webhook endpoints
    description: Webhook endpoints of all tenants, and events that are sent again.
  - name: admin inbox
    description: Messages and callbacks that were processed or failed.
  - name: admin fail-fast
    description: The switch that refuses protected operations.
  - name: admin recoveries
    description: Restores of the database, and failovers that may have lost commits.
  - name: admin audit
    description: What operators did.
  - name: admin idempotency records
    description: Idempotency keys and their answers.
  - name: admin api keys
    description: API keys of all clients.
paths:
  /api/v1/orders:
    post:
      operationId: placeOrder
      tags: [orders]
      summary: Place an order
      description: >-
        Reserves stock for all lines or for none. An order with a `reference` is placed once, also under another idempotency key or without one.
        Role `orders`.
      x-problems: [malformed-request, validation-failed, unknown-sku, insufficient-inventory, order-reference-used]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PlaceOrder"
            examples:
              products:
                summary: Products from the stock
                value:
                  currency: EUR
                  lines: [{sku: espresso-beans-1kg, quantity: 2}]
                  metadata: {email: ada@example.com}
              manualCapture:
                summary: Hold the money, and capture it later
                value:
                  currency: EUR
                  lines: [{sku: espresso-beans-1kg, quantity: 2}]
                  capture: manual
              invoice:
                summary: An invoice that can be paid in parts
                value:
                  currency: EUR
                  lines: [{name: Barista course, quantity: 1, unitPriceMinor: 12000}]
                  dueAt: "2030-11-30T00:00:00Z"
                  partialPayments: true
      responses:
        "201":
          description: The order. Its stock is reserved until `expiresAt`.
          headers:
            Location:
              schema: {type: string}
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
        "200":
          description: The order with this `reference` was placed before. Nothing more was reserved.
          headers:
            Location:
              schema: {type: string}
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
    get:
      operationId: listOrders
      tags: [orders]
      summary: List orders, newest first
      description: Follow the `Link` header for the next page. Role `orders`.
      x-problems: [validation-failed]
      parameters:
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/OrderStatus"
        - $ref: "#/components/parameters/shopReference"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
        - $ref: "#/components/parameters/overdue"
        - $ref: "#/components/parameters/owed"
        - $ref: "#/components/parameters/email"
        - $ref: "#/components/parameters/metadataEmail"
        - $ref: "#/components/parameters/metadataName"
        - $ref: "#/components/parameters/metadataCompany"
        - $ref: "#/components/parameters/placedFrom"
        - $ref: "#/components/parameters/placedTo"
      responses:
        "200":
          description: A page of orders.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderPage"
  /api/v1/orders/{id}:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: readOrder
      tags: [orders]
      summary: Read an order
      description: Role `orders`.
      x-problems: [order-not-found]
      responses:
        "200":
          description: The order.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
        "304":
          description: The order has not changed since the version in `If-None-Match`.
  /api/v1/orders/{id}/payments:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: payOrder
      tags: [payments]
      summary: Record a payment for an order
      description: One payment (provider and reference) takes effect once, whether it arrives by API, callback or message. Role `payments` or `payments-in`.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict, payment-reference-used, amount-mismatch, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PayOrder"
            examples:
              products:
                summary: For an order from the example of products
                value: {provider: bank, providerRef: transfer-1001, amountMinor: 2580, currency: EUR}
      responses:
        "201":
          description: The order has this payment now. It is paid, or waits for the next part.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaidOrder"
        "200":
          description: The order already had this payment.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaidOrder"
  /api/v1/orders/{id}/payment-requests:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: openPayment
      tags: [payment requests]
      summary: Open a payment at a provider
      description: >-
        Calls the provider's HTTP API. The provider gets the same key on every try, so a retry opens no second payment. When the payment has failed,
        expired or been cancelled there, the next request opens a new one. Role `payments` or `payments-in`.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict, provider-failed, provider-timeout, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OpenPayment"
            examples:
              testProvider:
                summary: At the test provider, which must be running
                value: {provider: demo, returnUrl: "https://shop.example.com/thanks"}
      responses:
        "202":
          description: The payment is open at the provider, or already was.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenedPayment"
  /api/v1/orders/{id}/refunds:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: listRefunds
      tags: [refunds]
      summary: List the refunds of an order, oldest first
      description: Those that were asked for here. Role `payments` or `payments-in`.
      x-problems: [order-not-found]
      responses:
        "200":
          description: The refunds.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refunds"
    post:
      operationId: refundOrder
      tags: [refunds]
      summary: Give money of a paid order back
      description: >-
        Records the refund, which needs an idempotency key or a `reference`. Both stay with the refund, so a retry never refunds again.
        The provider is asked right afterwards, with one key until it answers, so the refund is made once. Role `payments`.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict, payment-not-found, refund-reference-used, refund-too-high, return-too-high]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AskRefund"
            example: {amountMinor: 1290, reference: R-1, reason: one bag came back, returnLines: [{sku: espresso-beans-1kg, quantity: 1}]}
      responses:
        "200":
          description: The order already has a refund with this reference or key.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refund"
        "201":
          description: The refund is recorded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refund"
  /api/v1/orders/{id}/cancellation:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: cancelOrder
      tags: [orders]
      summary: Cancel an order
      description: Returns the reserved stock, and has a hold released. Role `orders`.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict]
      responses:
        "200":
          description: The order is cancelled, or already was.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
  /api/v1/orders/{id}/extension:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: extendOrder
      tags: [orders]
      summary: Move the due date or the expiry of an unpaid order
      description: >-
        Placing an order again with other dates does not move them. Role `orders`.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExtendOrder"
            examples:
              invoice:
                summary: For an order from the example of an invoice
                value: {dueAt: "2030-12-31T00:00:00Z"}
      responses:
        "200":
          description: The order has these dates, or already had.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
  /api/v1/orders/{id}/capture:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: captureOrder
      tags: [orders]
      summary: Capture the money that is held for an order
      description: >-
        An order is captured once, with all of its hold or less. It is paid when the provider confirms. Role `payments` or `payments-in`.
      x-problems: [malformed-request, validation-failed, order-not-found, capture-conflict, capture-too-high]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CaptureOrder"
            examples:
              part:
                summary: A part of the money that is held
                value: {amountMinor: 1290}
      responses:
        "202":
          description: The capture is recorded, and is sent next.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
        "200":
          description: The order already has a capture of this amount. Nothing was changed.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
  /api/v1/orders/{id}/history:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: readOrderHistory
      tags: [orders]
      summary: Read what happened to an order, oldest first
      description: Follow the `Link` header for the next page. Role `orders`.
      x-problems: [order-not-found]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of the history.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryPage"
  /api/v1/products:
    get:
      operationId: listProducts
      tags: [products]
      summary: List products by sku
      description: Follow the `Link` header for the next page. Any of the roles `orders`, `payments`, `payments-in`, `catalogue` and `ops`.
      parameters:
        - name: search
          in: query
          description: a part of the sku or the name, in capital or small letters
          schema: {type: string}
        - name: withdrawn
          in: query
          description: "`false` lists only what is sold, `true` only what is not sold any more"
          schema: {type: boolean}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of products.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProductPage"
  /api/v1/products/import:
    post:
      operationId: importProducts
      tags: [products]
      summary: Make and change products by a CSV or xlsx file
      description: >-
        The file is read in the background; follow `Location`. The products are changed only if all rows are right, and then all of them. What
        kind of file it is and its separator are told from its content, not from `Content-Type`. At most 100 MB, also unpacked,
        and a million rows. A parameter that takes the title of a column also takes its position: `Price@C` is the title `Price` in column C,
        and `@C` is column C whatever its title. For `skuColumn`, the title can be left out only if it is recognized as that of a sku.
        While too many of the tenant's files wait to be read, the response is 503 `overloaded`. Role `catalogue` or `ops`.
      parameters:
        - name: dryRun
          in: query
          description: "`true` only shows what would change, until the import is confirmed"
          schema: {type: boolean, default: false}
        - name: encoding
          in: query
          description: of a CSV file that is not UTF-8 and has no byte order mark, for example `windows-1252`
          schema: {type: string}
        - name: currency
          in: query
          description: an ISO 4217 code for new products whose row names none
          schema: {type: string}
        - {name: sheet, in: query, description: the name of the sheet to read, schema: {type: string}}
        - {name: allowSimilarSkus, in: query, description: "makes products though their skus look like others, or changed by a spreadsheet", schema: {type: boolean, default: false}}
        - {name: skipUnpriced, in: query, description: leaves out new products without a price, schema: {type: boolean, default: false}}
        - {name: skuColumn, in: query, description: "the title of the column with the sku", schema: {type: string}}
        - {name: nameColumn, in: query, description: "the title of the column with the name; `-` for none", schema: {type: string}}
        - {name: priceColumn, in: query, description: "the title of the column with the price; `-` for none", schema: {type: string}}
        - {name: priceMinorColumn, in: query, description: "the title of the column with the price in minor units; `-` for none", schema: {type: string}}
        - {name: currencyColumn, in: query, description: "the title of the column with the currency; `-` for none", schema: {type: string}}
        - {name: stockColumn, in: query, description: "the title of the column with the units for sale; `-` for none", schema: {type: string}}
        - {name: onHandColumn, in: query, description: "the title of the column with the units on hand, reserved ones included; `-` for none", schema: {type: string}}
        - {name: withdrawnColumn, in: query, description: "the title of the column with yes for withdrawn products; `-` for none, which also ignores a shop's status column", schema: {type: string}}
        - {name: handleColumn, in: query, description: "the title of the column that is equal for the variants of a product, or filled only in the first row of each; `-` for none", schema: {type: string}}
        - {name: trackStockColumn, in: query, description: "the title of the column with no for products without stock tracking; `-` for none, which also ignores a shop's inventory tracker", schema: {type: string}}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: "sku,name,currency,priceMinor\npaper-filters,Paper filters,EUR,350\n"
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
      responses:
        "202":
          description: The import has begun.
          headers:
            Location:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProductImport"
  /api/v1/products/import/{id}:
    parameters:
      - $ref: "#/components/parameters/importId"
    get:
      operationId: readProductImport
      tags: [products]
      summary: Read how far an import is, what it changes and what is wrong
      description: Role `catalogue` or `ops`.
      x-problems: [import-not-found]
      responses:
        "200":
          description: The import.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProductImport"
  /api/v1/products/import/{id}/confirmation:
    parameters:
      - $ref: "#/components/parameters/importId"
    post:
      operationId: confirmProductImport
      tags: [products]
      summary: Apply an import that was a dry run
      description: Role `catalogue` or `ops`.
      x-problems: [import-not-found, import-not-previewed]
      responses:
        "200":
          description: The products are being changed, or already were.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProductImport"
  /api/v1/products/export:
    get:
      operationId: exportProducts
      tags: [products]
      summary: Read all products as a file that can be imported again
      description: A CSV file has the separator and the decimal mark of the first language in `Accept-Language`. Role `catalogue` or `ops`.
      parameters:
        - name: format
          in: query
          schema: {type: string, enum: [csv, xlsx], default: csv}
      responses:
        "200":
          description: The file.
          content:
            text/csv:
              schema: {type: string, format: binary}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema: {type: string, format: binary}
  /api/v1/products/{sku}:
    get:
      operationId: readProduct
      tags: [products]
      summary: Read a product and its stock
      description: Any of the roles `orders`, `payments`, `payments-in`, `catalogue` and `ops`.
      x-problems: [product-not-found]
      parameters:
        - $ref: "#/components/parameters/sku"
      responses:
        "200":
          description: The product.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
    put:
      operationId: putProduct
      tags: [products]
      summary: Make or change a product
      description: >-
        Orders that were placed keep their price. A withdrawn product is sold again. Stock comes by stock movements. Role `catalogue` or `ops`.
      x-problems: [malformed-request, validation-failed, product-currency-in-use]
      parameters:
        - $ref: "#/components/parameters/skuToChange"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutProduct"
            example: {name: Green tea 250 g, currency: EUR, priceMinor: 690}
      responses:
        "201":
          description: The new product.
          headers:
            Location:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
        "200":
          description: The changed product.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
    delete:
      operationId: withdrawProduct
      tags: [products]
      summary: Withdraw a product
      description: >-
        It cannot be ordered any more, but stays in the list. Orders that were placed are not affected. Role `catalogue` or `ops`.
      x-problems: [product-not-found]
      parameters:
        - $ref: "#/components/parameters/skuToChange"
      responses:
        "200":
          description: The product is withdrawn, or already was.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Product"
  /api/v1/products/{sku}/stock-movements:
    parameters:
      - $ref: "#/components/parameters/sku"
    get:
      operationId: listStockMovements
      tags: [products]
      summary: List what came and went otherwise than by orders, newest first
      description: Follow the `Link` header for the next page. Role `catalogue` or `ops`.
      x-problems: [product-not-found]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of movements.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockMovementPage"
    post:
      operationId: moveStock
      tags: [products]
      summary: Add pieces to the stock, or take some away
      description: >-
        A movement counts once for each `reference` of a product, also under another idempotency key or without one. Role `catalogue` or `ops`.
      x-problems: [malformed-request, validation-failed, product-not-found, insufficient-inventory, movement-reference-used]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MoveStock"
            example: {quantity: 50, reference: delivery-1001}
      responses:
        "201":
          description: The movement.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockMovement"
        "200":
          description: This movement was counted before, and not again.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StockMovement"
  /api/v1/webhook-endpoints:
    post:
      operationId: createEndpoint
      tags: [webhook endpoints]
      summary: Have the events of your orders sent to a URL
      description: >-
        Only the first answer contains the secret. If you lose it, rotate it. Role `orders`.
      x-problems: [malformed-request, validation-failed, endpoint-limit]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewEndpoint"
            example: {url: "http://127.0.0.1:8001/", events: [order.paid]}
      responses:
        "201":
          description: The endpoint. It hears of all that happens from now on.
          headers:
            Location:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EndpointWithSecret"
    get:
      operationId: listEndpoints
      tags: [webhook endpoints]
      summary: List your webhook endpoints, newest first
      description: >-
        Without their secrets. Role `orders`.
      parameters:
        - $ref: "#/components/parameters/troubled"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of endpoints.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EndpointPage"
  /api/v1/webhook-endpoints/{id}:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: readEndpoint
      tags: [webhook endpoints]
      summary: Read a webhook endpoint
      description: >-
        Without its secret. Role `orders`.
      x-problems: [endpoint-not-found]
      responses:
        "200":
          description: The endpoint.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Endpoint"
    patch:
      operationId: changeEndpoint
      tags: [webhook endpoints]
      summary: Change, disable or enable a webhook endpoint
      description: >-
        Members that are left out stay. After `"enabled":true`, or a new `url` while it is enabled, what waits is tried at once. Role `orders`.
      x-problems: [malformed-request, validation-failed, endpoint-not-found]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndpointChange"
            example: {events: [order.paid, order.refunded]}
      responses:
        "200":
          description: The endpoint as it is now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Endpoint"
    delete:
      operationId: deleteEndpoint
      tags: [webhook endpoints]
      summary: Delete a webhook endpoint
      description: >-
        What waits for it is not sent. Role `orders`.
      x-problems: [endpoint-not-found]
      responses:
        "204":
          description: It is deleted.
  /api/v1/webhook-endpoints/{id}/rotation:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    post:
      operationId: rotateEndpointSecret
      tags: [webhook endpoints]
      summary: Give a webhook endpoint a new secret
      description: >-
        Until the overlap ends, events carry the old signatures too. Only the first answer contains the secret. Role `orders`.
      x-problems: [malformed-request, validation-failed, endpoint-not-found, endpoint-limit]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RotateEndpointSecret"
            example: {overlap: PT1H}
      responses:
        "200":
          description: The endpoint.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EndpointWithSecret"
  /api/v1/webhook-endpoints/{id}/test:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    post:
      operationId: testEndpoint
      tags: [webhook endpoints]
      summary: Send a test event to a webhook endpoint
      description: >-
        Its type is `endpoint.test`. It is tried once; the attempts show the answer. Role `orders`.
      x-problems: [endpoint-not-found, endpoint-off]
      responses:
        "202":
          description: The delivery, which waits.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Delivery"
  /api/v1/webhook-endpoints/{id}/deliveries:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: listDeliveries
      tags: [webhook endpoints]
      summary: List the events of your webhook endpoint
      description: >-
        Newest first. Role `orders`.
      x-problems: [endpoint-not-found]
      parameters:
        - $ref: "#/components/parameters/deliveryState"
        - $ref: "#/components/parameters/deliveryOrder"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of deliveries.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryPage"
  /api/v1/webhook-endpoints/{id}/attempts:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: listDeliveryAttempts
      tags: [webhook endpoints]
      summary: List what your webhook endpoint answered
      description: >-
        Newest first. Role `orders`.
      x-problems: [endpoint-not-found]
      parameters:
        - $ref: "#/components/parameters/attemptEvent"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of tries.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryAttemptPage"
  /api/v1/webhook-endpoints/{id}/resends:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    post:
      operationId: resendToEndpoint
      tags: [webhook endpoints]
      summary: Have events sent to your webhook endpoint again
      description: >-
        One event, or those of a span of time that it subscribes to. They keep their ids. Role `orders`.
      x-problems: [malformed-request, validation-failed, endpoint-not-found, event-not-found, endpoint-off, endpoint-limit]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EventChoice"
            example: {from: "2026-01-01T00:00:00Z"}
      responses:
        "202":
          description: The resend.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Resend"
    get:
      operationId: listEndpointResends
      tags: [webhook endpoints]
      summary: List the resends to your webhook endpoint
      description: >-
        Newest first. Role `orders`.
      x-problems: [endpoint-not-found]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of resends.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResendPage"
  /api/v1/admin/journal:
    get:
      operationId: listJournal
      tags: [admin payments]
      summary: List the journal's entries in the order of booking
      description: >-
        Entries never change, and new ones always follow the `cursor`. Days are in the business time zone. A CSV file takes no `limit`, and has all selected entries,
        with decimal amounts in the form of the first language in `Accept-Language`. Role `viewer` or above.
      x-problems: [journal-cursor-lost, journal-not-ready]
      parameters:
        - name: from
          in: query
          description: first day, at most 365 days before the last. By default 30 days before it, or unlimited with `after` or `allocated=false`
          schema: {type: string, format: date}
        - name: to
          in: query
          description: last day; if it is left out, today, or the open day if that is later
          schema: {type: string, format: date}
        - {name: tenant, in: query, description: only its entries, schema: {type: string}}
        - {name: provider, in: query, schema: {type: string}}
        - {name: currency, in: query, schema: {type: string}}
        - name: kind
          in: query
          schema:
            $ref: "#/components/schemas/JournalEntryKind"
        - {name: allocated, in: query, description: "only money that belongs to an order, or only the rest", schema: {type: boolean}}
        - $ref: "#/components/parameters/limit"
        - {name: after, in: query, description: "the `cursor` of an earlier response", schema: {type: string}}
        - name: category
          in: query
          schema:
            $ref: "#/components/schemas/JournalEntryCategory"
        - {name: valueFrom, in: query, description: "only entries with this `valueDate` or a later one; `from` and `to` are then unlimited", schema: {type: string, format: date}}
        - {name: valueTo, in: query, description: "only entries with this `valueDate` or an earlier one; `from` and `to` are then unlimited", schema: {type: string, format: date}}
      responses:
        "200":
          description: A page of entries, or all of them as a file.
          headers:
            Link:
              $ref: "#/components/headers/Link"
            Journal-Final:
              description: whether all days of the CSV file are final
              schema: {type: boolean}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JournalPage"
            text/csv:
              schema: {type: string, format: binary}
  /api/v1/admin/money:
    get:
      operationId: listMoney
      tags: [admin payments]
      summary: List the money of each day by provider and currency, last day first
      description: >-
        Past days can change; for accounting, use `/api/v1/admin/journal`.
        Days are in the business time zone. A CSV file has decimal amounts, in the form of the first language in `Accept-Language`. Role `viewer` or above.
      parameters:
        - name: from
          in: query
          description: first day; 30 days before the last one if it is left out, 365 at most
          schema: {type: string, format: date}
        - name: to
          in: query
          description: last day; today if it is left out
          schema: {type: string, format: date}
        - {name: tenant, in: query, description: only the money of its orders, schema: {type: string}}
      responses:
        "200":
          description: The sums.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MoneyList"
            text/csv:
              schema: {type: string, format: binary}
  /api/v1/admin/money/check:
    get:
      operationId: checkMoney
      tags: [admin payments]
      summary: Compare the orders of some days with their payments, refunds and disputes
      description: >-
        An order counts on the day on which it was placed, with its money of whichever day. Money without an order counts on its own day.
        Without `from` and `to` it reads all orders in one query, which PostgreSQL cancels after 15 seconds. Role `ops`.
      parameters:
        - name: from
          in: query
          description: first day; 30 days before the last one if it is left out, 365 at most
          schema: {type: string, format: date}
        - name: to
          in: query
          description: last day; today if it is left out
          schema: {type: string, format: date}
      responses:
        "200":
          description: The sums by currency, and the findings.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MoneyCheckList"
  /api/v1/admin/money/{day}:
    parameters:
      - name: day
        in: path
        required: true
        schema: {type: string, format: date}
        example: "2026-01-01"
    get:
      operationId: listMoneyOfDay
      tags: [admin payments]
      summary: List each payment, refund and dispute of a day, first one first
      description: Each has its present state; for accounting, use `/api/v1/admin/journal`. Follow the `Link` header for the next page. A CSV file has them all, and takes neither `limit` nor `after`. Role `viewer` or above.
      parameters:
        - name: provider
          in: query
          schema: {type: string}
        - name: currency
          in: query
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
        - {name: tenant, in: query, description: only the money of its orders, schema: {type: string}}
      responses:
        "200":
          description: A page of movements, or all of them as a file.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MoneyMovementPage"
            text/csv:
              schema: {type: string, format: binary}
  /api/v1/admin/payments:
    get:
      operationId: listPayments
      tags: [admin payments]
      summary: List payments of all tenants, oldest first
      description: >-
        `status=UNAPPLIED` lists the payments that need an operator, oldest first. Follow the `Link` header for the next page. Payments that
        arrive in the meantime appear at the end; one recorded at the same moment as the last one read may appear only next time. Role `viewer` or above.
      parameters:
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/PaymentStatus"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of payments.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentPage"
    post:
      operationId: recordPayment
      tags: [admin payments]
      summary: Record a payment that has no order yet
      description: >-
        The payment is unapplied, and can be applied or split. Provider and reference identify it. An unconfirmed payment that was dismissed,
        or that has a refund and pays no order, gets the new amount. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, payment-reference-used, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RecordPayment"
            example: {provider: bank, providerRef: transfer-1002, amountMinor: 2580, currency: EUR, reason: the transfer names no order}
      responses:
        "201":
          description: The payment is recorded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/KeptPayment"
        "200":
          description: The payment was already recorded. Nothing was changed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/KeptPayment"
        "202":
          description: The amount needs a second person. Nothing was changed yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/payments/{id}:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    get:
      operationId: readPayment
      tags: [admin payments]
      summary: Read a payment of any tenant
      description: Role `viewer` or above.
      x-problems: [payment-not-found]
      responses:
        "200":
          description: The payment, and the event that was received.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReceivedPayment"
  /api/v1/admin/payments/{id}/refunds:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    post:
      operationId: refundUnappliedPayment
      tags: [admin payments]
      summary: Refund an unapplied payment through its provider
      description: Refunds what is left of it, once. It needs an idempotency key. The payment becomes `REFUNDED` when the provider has done so. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, payment-not-found, payment-state-conflict]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "201":
          description: The refund is recorded, and its provider will be asked.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundOfAnyTenant"
        "200":
          description: The refund was asked for before.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundOfAnyTenant"
        "202":
          description: The amount needs a second person. No money has moved.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/payments/{id}/resolution:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    post:
      operationId: resolvePayment
      tags: [admin payments]
      summary: Resolve an unapplied payment, or record a refund that was made elsewhere
      description: >-
        A payment can be resolved once. The same decision again changes nothing; a different one is refused. The payment and the order's
        history keep who decided what, when and why. With `provider`, `refundRef` or `valueDate`, the action `refund` records a refund
        of any payment, which can be taken back. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, payment-not-found, payment-state-conflict, order-not-found, order-state-conflict, payment-reference-used, amount-mismatch, provider-not-allowed, refund-state-conflict, refund-too-high]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ResolvePayment"
            example: {action: refund, note: sent back by bank transfer}
      responses:
        "200":
          description: The payment is resolved this way, or already was.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResolvedPayment"
        "202":
          description: The amount needs a second person. No money has moved.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/payments/{id}/receipt:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    get:
      operationId: readReceipt
      tags: [admin payments]
      summary: Read the receipt to which a payment belongs
      description: >-
        A receipt is all money under one reference of a provider. An operator who is bound to a tenant gets only that tenant's parts and
        shares. A payment with unreadable data has no receipt. Role `viewer` or above.
      x-problems: [payment-not-found]
      responses:
        "200":
          description: The receipt, with its parts, refunds and disputes.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Receipt"
  /api/v1/admin/payments/{id}/move:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    post:
      operationId: movePayment
      tags: [admin payments]
      summary: Take a payment off its order, and apply it to another
      description: >-
        Its refunds and disputes go with it. A paid order stays `PAID`, loses its write-off, and is owed what it then lacks. Without
        `orderId`, this also reopens a payment that an operator marked as refunded. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, payment-not-found, payment-state-conflict, order-not-found, order-state-conflict, amount-mismatch, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MovePayment"
            example: {reason: it is another customer's payment}
      responses:
        "200":
          description: The books are corrected, or already were.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CorrectionResult"
        "202":
          description: The amount needs a second person. Nothing was changed yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/payments/{id}/merge:
    parameters:
      - $ref: "#/components/parameters/paymentId"
    post:
      operationId: mergePayments
      tags: [admin payments]
      summary: Record that two payments are the same money
      description: >-
        The one that a shop or an operator recorded keeps its order, and the provider's reference and amount count. Two of one kind
        must have the same amount, and the applied one stays, or else the one in `paymentId`. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, payment-not-found, payment-state-conflict, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MergePayments"
      responses:
        "200":
          description: The books are corrected, or already were.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CorrectionResult"
        "202":
          description: The amount needs a second person. Nothing was changed yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/reversals/{id}/assignment:
    parameters:
      - $ref: "#/components/parameters/reversalId"
    post:
      operationId: assignReversal
      tags: [admin payments]
      summary: Divide a refund or dispute among the parts of its receipt
      description: >-
        Replaces any earlier shares. `readReceipt` has the ids of the reversal and of the parts. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, reversal-not-found, payment-state-conflict, amount-mismatch]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AssignReversal"
      responses:
        "200":
          description: The books are corrected, or already were.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CorrectionResult"
        "202":
          description: The amount needs a second person. Nothing was changed yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders:
    get:
      operationId: searchOrders
      tags: [admin orders]
      summary: Search the orders of all tenants, newest first
      description: Returns orders that match all parameters. Follow the `Link` header for the next page. Role `viewer` or above.
      x-problems: [validation-failed]
      parameters:
        - name: tenant
          in: query
          schema: {type: string}
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/OrderStatus"
        - $ref: "#/components/parameters/shopReference"
        - name: providerRef
          in: query
          description: >-
            a payment's reference at any provider; finds each order that a part of that money pays or waits for
          schema: {type: string}
        - name: createdAfter
          in: query
          schema: {type: string, format: date-time}
        - name: createdBefore
          in: query
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
        - $ref: "#/components/parameters/overdue"
        - $ref: "#/components/parameters/owed"
        - $ref: "#/components/parameters/email"
        - $ref: "#/components/parameters/metadataEmail"
        - $ref: "#/components/parameters/metadataName"
        - $ref: "#/components/parameters/metadataCompany"
        - $ref: "#/components/parameters/placedFrom"
        - $ref: "#/components/parameters/placedTo"
      responses:
        "200":
          description: A page of orders.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderOfAnyTenantPage"
  /api/v1/admin/orders/{id}:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: readOrderOfAnyTenant
      tags: [admin orders]
      summary: Read an order of any tenant
      description: Role `viewer` or above.
      x-problems: [order-not-found]
      responses:
        "200":
          description: The order and its tenant.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderOfAnyTenant"
  /api/v1/admin/orders/{id}/payments:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: markOrderPaid
      tags: [admin orders]
      summary: Mark an order of any tenant as paid
      description: >-
        Checks the payment like `payOrder`. The same payment by callback, message or API takes effect once, before or after. Money that is
        already recorded as an unapplied payment is refused here (`payment-reference-used`); use `resolvePayment` for it. The audit log and,
        for operators, the order's history keep who did this and why. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict, payment-reference-used, amount-mismatch, provider-not-allowed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MarkOrderPaid"
            example: {provider: bank, providerRef: transfer-1003, amountMinor: 2580, currency: EUR, reason: it is on the bank statement}
      responses:
        "201":
          description: The payment paid the order.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderMarkedPaid"
        "200":
          description: The payment had already paid the order. Nothing was changed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderMarkedPaid"
        "202":
          description: The amount needs a second person. No money has moved.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/payment-requests:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: listPaymentAttempts
      tags: [admin orders]
      summary: List the attempts to have an order paid at providers, oldest first
      description: Role `viewer` or above.
      x-problems: [order-not-found]
      responses:
        "200":
          description: The attempts.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaymentAttempts"
  /api/v1/admin/orders/{id}/payment-requests/{provider}/end:
    parameters:
      - $ref: "#/components/parameters/orderId"
      - name: provider
        in: path
        required: true
        schema: {type: string}
        example: demo
    post:
      operationId: endPaymentAttempt
      tags: [admin orders]
      summary: End the attempt to have an order paid at a provider
      description: >-
        The next payment request opens a new payment, under a new key. Money that comes for the old one all the same is not lost. Role `support` or above.
      x-problems: [malformed-request, validation-failed, order-not-found]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndPaymentAttempt"
            example: {attempt: 1, reason: the payment page does not load}
      responses:
        "200":
          description: This attempt is not under way any more.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EndedPaymentAttempt"
  /api/v1/admin/orders/{id}/refunds:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: listRefundsOfAnyTenantsOrder
      tags: [admin orders]
      summary: List the refunds of an order of any tenant, oldest first
      description: Those that were asked for here. Role `viewer` or above.
      x-problems: [order-not-found]
      responses:
        "200":
          description: The refunds.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundsOfAllTenants"
    post:
      operationId: refundAnyTenantsOrder
      tags: [admin orders]
      summary: Give money of any tenant's paid order back
      description: >-
        As for the tenant, but a reason is required. The provider is asked right afterwards, with one key until it answers, so the refund is made once. Role `support` or above.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict, payment-not-found, refund-reference-used, refund-too-high, return-too-high]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AskRefund"
            example: {amountMinor: 500, reference: goodwill-1, reason: the parcel was late}
      responses:
        "200":
          description: The order already has a refund with this reference or key.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundOfAnyTenant"
        "201":
          description: The refund is recorded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundOfAnyTenant"
        "202":
          description: The amount needs a second person. No money has moved.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/cancellation:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: cancelOrderOfAnyTenant
      tags: [admin orders]
      summary: Cancel an unpaid order of any tenant
      description: >-
        As `cancelOrder`, but also while its capture is under way. Role `support` or above.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Reason"
            example: {reason: the customer asked for it}
      responses:
        "200":
          description: The order is cancelled, or already was.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderOfAnyTenant"
        "202":
          description: The amount needs a second person. Nothing was changed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/capture:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: captureOrderOfAnyTenant
      tags: [admin orders]
      summary: Capture the money that is held for an order of any tenant
      description: >-
        As `captureOrder`. Role `support` or above.
      x-problems: [malformed-request, validation-failed, order-not-found, capture-conflict, capture-too-high]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CaptureOrderOfAnyTenant"
            example: {reason: the parcel was shipped}
      responses:
        "200":
          description: The capture is recorded, or already was.
          headers:
            ETag:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderOfAnyTenant"
        "202":
          description: The amount needs a second person. Nothing was changed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/write-off:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: writeOffOrder
      tags: [admin orders]
      summary: Write off what an order is still due or owed
      description: >-
        A partly paid order becomes `PAID`, unless it is uncollectable. Money that an operator applies later reverses the write-off.
        Role `finance` or above.
      x-problems: [malformed-request, validation-failed, order-not-found, order-state-conflict]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WriteOffOrder"
            example: {uncollectable: true, reason: the customer is insolvent}
      responses:
        "200":
          description: The books are corrected, or already were.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CorrectionResult"
        "202":
          description: The amount needs a second person. Nothing was changed yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/erasure:
    parameters:
      - $ref: "#/components/parameters/orderId"
    post:
      operationId: eraseMetadata
      tags: [admin orders]
      summary: Erase the metadata of an order from all tables
      description: Stored responses and replies lose it too, and are still replayed. The order's stored provider events keep only their payment data. Role `support` or above.
      x-problems: [malformed-request, validation-failed, order-not-found]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "200":
          description: The order.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderOfAnyTenant"
  /api/v1/admin/approvals:
    get:
      operationId: listApprovals
      tags: [admin approvals]
      summary: List approval requests, oldest first
      description: Role `viewer` or above.
      parameters:
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/ApprovalStatus"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of requests.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApprovalList"
  /api/v1/admin/approvals/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      operationId: readApproval
      tags: [admin approvals]
      summary: Read an approval request
      description: Role `viewer` or above.
      x-problems: [approval-not-found]
      responses:
        "200":
          description: The request.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/approvals/{id}/approval:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    post:
      operationId: approveRequest
      tags: [admin approvals]
      summary: Approve another person's request, and carry it out
      description: Role `finance` or above.
      x-problems: [approval-not-found, approval-state-conflict, second-person-required]
      responses:
        "200":
          description: It is approved, or was before.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/approvals/{id}/rejection:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
    post:
      operationId: rejectRequest
      tags: [admin approvals]
      summary: Reject a request, or withdraw your own
      description: Role `support` or above.
      x-problems: [malformed-request, validation-failed, approval-not-found, approval-state-conflict]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "200":
          description: It is rejected, or was before.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/reversals:
    get:
      operationId: listUnassignedReversals
      tags: [admin payments]
      summary: List the refunds and disputes that an operator must assign, oldest first
      description: Follow the `Link` header for the next page. Role `viewer` or above.
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of refunds and disputes.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UnassignedReversalPage"
  /api/v1/admin/refunds:
    get:
      operationId: listAllRefunds
      tags: [admin payments]
      summary: List the refunds of all orders, oldest first
      description: Follow the `Link` header for the next page. Role `viewer` or above.
      parameters:
        - name: status
          in: query
          schema:
            $ref: "#/components/schemas/RefundStatus"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of refunds.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundsOfAllTenants"
  /api/v1/admin/refunds/{id}/resolution:
    parameters:
      - name: id
        in: path
        required: true
        schema: {type: string, format: uuid}
    post:
      operationId: endRefund
      tags: [admin payments]
      summary: Record a refund's result, or take such a record back
      description: >-
        Sends no money. Before `failed` is accepted, the provider is asked where that is possible. With `provider`, `done` also completes a
        failed refund, or replaces an operator's earlier record. If that provider has reported `refundRef`, the refund is merged into that
        report. Role `finance` or above.
      x-problems: [malformed-request, validation-failed, refund-not-found, refund-state-conflict, refund-too-high, provider-not-allowed, provider-failed, provider-timeout]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndRefund"
            example: {outcome: done, note: sent back by bank transfer}
      responses:
        "200":
          description: The refund has ended like this, now or before.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RefundOfAnyTenant"
        "202":
          description: The amount needs a second person. The refund has not ended.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Approval"
  /api/v1/admin/orders/{id}/history:
    parameters:
      - $ref: "#/components/parameters/orderId"
    get:
      operationId: readHistoryOfAnyTenantsOrder
      tags: [admin orders]
      summary: Read what happened to an order of any tenant, oldest first
      description: Follow the `Link` header for the next page. Role `viewer` or above.
      x-problems: [order-not-found]
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of the history.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryOfAnyTenantPage"
  /api/v1/admin/provider-events:
    get:
      operationId: listProviderEvents
      tags: [admin payments]
      summary: List what payment providers have sent and nobody has understood, latest first
      description: >-
        Events of unknown types, unreadable ones, and callbacks whose signature or time is wrong, counted by the hour. Follow the `Link` header
        for the next page. Role `ops`.
      parameters:
        - name: provider
          in: query
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of events.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderEventPage"
  /api/v1/admin/provider-events/{id}:
    parameters:
      - name: id
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readProviderEvent
      tags: [admin payments]
      summary: Read what a payment provider has sent
      description: Role `ops`.
      x-problems: [provider-event-not-found]
      responses:
        "200":
          description: The event with its body.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderEvent"
  /api/v1/admin/dead-letters:
    get:
      operationId: listDeadLetters
      tags: [admin dead letters]
      summary: List the dead letters, oldest first
      description: >-
        Follow the `Link` header for the next page. New dead letters appear at the end. If the last dead letter of a page is sent again before
        you request the next page, the list starts from the beginning: none is missed, but some may appear twice. Role `ops`.
      x-problems: [broker-unavailable, dead-letter-queue-missing]
      parameters:
        - $ref: "#/components/parameters/consumedQueue"
        - name: messageId
          in: query
          description: only the dead letters with this message id
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of dead letters.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterPage"
  /api/v1/admin/dead-letters/redrive:
    post:
      operationId: redriveAllDeadLetters
      tags: [admin dead letters]
      summary: Send dead letters again, oldest first
      description: >-
        Sends each dead letter in its own broker transaction. Messages that fail again in the meantime are not included. Stops after about 10
        seconds. Role `ops`.
      x-problems: [malformed-request, validation-failed, broker-unavailable, dead-letter-queue-missing]
      parameters:
        - $ref: "#/components/parameters/consumedQueue"
        - name: limit
          in: query
          description: maximum number to send
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      requestBody:
        $ref: "#/components/requestBodies/OptionalReason"
      responses:
        "200":
          description: The dead letters were sent again.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RedrivenDeadLetters"
  /api/v1/admin/dead-letters/{id}:
    parameters:
      - $ref: "#/components/parameters/deadLetterId"
      - $ref: "#/components/parameters/consumedQueue"
    get:
      operationId: readDeadLetter
      tags: [admin dead letters]
      summary: Read a dead letter
      description: Includes up to 65,536 characters of its text. Role `ops`.
      x-problems: [dead-letter-not-found, broker-unavailable, dead-letter-queue-missing]
      responses:
        "200":
          description: The dead letter.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetter"
  /api/v1/admin/dead-letters/{id}/redrive:
    parameters:
      - $ref: "#/components/parameters/deadLetterId"
      - $ref: "#/components/parameters/consumedQueue"
    post:
      operationId: redriveDeadLetter
      tags: [admin dead letters]
      summary: Send a dead letter again
      description: >-
        Moves the message from the dead letter queue back to its original queue in one broker transaction. It keeps its message id, so it has
        no second effect. Concurrent requests send it once. A message of more than 8 MiB cannot be sent again, and gets 413. Role `ops`.
      x-problems: [malformed-request, validation-failed, dead-letter-not-found, broker-unavailable, dead-letter-queue-missing]
      requestBody:
        $ref: "#/components/requestBodies/OptionalReason"
      responses:
        "200":
          description: It was sent, or is no longer a dead letter.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RedrivenDeadLetter"
  /api/v1/admin/outbox-events:
    get:
      operationId: listOutboxEvents
      tags: [admin outbox]
      summary: Search the outbox events of all tenants
      description: >-
        Returns events that match all parameters. Sent events are kept for `justonce.outbox.retention`. Follow the `Link` header for the next
        page. Role `ops`.
      parameters:
        - name: state
          in: query
          schema:
            $ref: "#/components/schemas/OutboxEventState"
        - name: stream
          in: query
          description: the id of an order
          schema: {type: string}
        - name: type
          in: query
          description: for example `order.paid`
          schema: {type: string}
        - name: order
          in: query
          description: sort order
          schema: {type: string, enum: [NEWEST, OLDEST], default: NEWEST}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of events.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OutboxEventPage"
  /api/v1/admin/outbox-events/{id}:
    parameters:
      - $ref: "#/components/parameters/outboxEventId"
    get:
      operationId: readOutboxEvent
      tags: [admin outbox]
      summary: Read an outbox event
      description: Includes the size and hash of its body, but not the body, and the event it waits for. Role `ops`.
      x-problems: [outbox-event-not-found]
      responses:
        "200":
          description: The event.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OutboxEventDetails"
  /api/v1/admin/outbox-events/{id}/retry:
    parameters:
      - $ref: "#/components/parameters/outboxEventId"
    post:
      operationId: retryOutboxEvent
      tags: [admin outbox]
      summary: Retry an outbox event now
      description: >-
        Unparks the event and sends it without waiting for the pause after a refusal by the broker. This node sends it at once, other nodes
        within `justonce.outbox.poll-interval`. Nothing is sent twice. Role `ops`.
      x-problems: [malformed-request, validation-failed, outbox-event-not-found]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "200":
          description: The event is not parked.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetriedOutboxEvent"
  /api/v1/admin/outbox-events/{id}/park:
    parameters:
      - $ref: "#/components/parameters/outboxEventId"
    post:
      operationId: parkOutboxEvent
      tags: [admin outbox]
      summary: Park an outbox event
      description: >-
        The event and all later events of its stream are not sent until the event is retried. Earlier events are sent. Parked events are never
        deleted. A node that was paused longer than its claim may still send the event; then it counts as sent. Role `ops`.
      x-problems: [malformed-request, validation-failed, outbox-event-not-found, outbox-event-claimed]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "200":
          description: The event is parked, or was already sent.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ParkedOutboxEvent"
  /api/v1/admin/webhook-endpoints:
    get:
      operationId: listAllEndpoints
      tags: [admin webhook endpoints]
      summary: List the webhook endpoints of all tenants
      description: >-
        Newest first. Role `ops`.
      parameters:
        - $ref: "#/components/parameters/endpointTenant"
        - $ref: "#/components/parameters/troubled"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of endpoints.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EndpointPage"
  /api/v1/admin/webhook-endpoints/{id}:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: readAnyEndpoint
      tags: [admin webhook endpoints]
      summary: Read any webhook endpoint
      description: Without its secret. Role `ops`.
      x-problems: [endpoint-not-found]
      responses:
        "200":
          description: The endpoint.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Endpoint"
    patch:
      operationId: switchEndpoint
      tags: [admin webhook endpoints]
      summary: Enable or disable any webhook endpoint
      description: >-
        After `"enabled":true`, what waits is tried at once. Role `ops`.
      x-problems: [malformed-request, validation-failed, endpoint-not-found]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SwitchEndpoint"
            example: {enabled: true, reason: the shop is back}
      responses:
        "200":
          description: The endpoint as it is now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Endpoint"
  /api/v1/admin/webhook-endpoints/{id}/deliveries:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: listAnyDeliveries
      tags: [admin webhook endpoints]
      summary: List the events of any webhook endpoint
      description: >-
        Newest first. Role `ops`.
      x-problems: [endpoint-not-found]
      parameters:
        - $ref: "#/components/parameters/deliveryState"
        - $ref: "#/components/parameters/deliveryOrder"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of deliveries.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryPage"
  /api/v1/admin/webhook-endpoints/{id}/attempts:
    parameters:
      - $ref: "#/components/parameters/endpointId"
    get:
      operationId: listAnyDeliveryAttempts
      tags: [admin webhook endpoints]
      summary: List what any webhook endpoint answered
      description: >-
        Newest first. Role `ops`.
      x-problems: [endpoint-not-found]
      parameters:
        - $ref: "#/components/parameters/attemptEvent"
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of tries.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeliveryAttemptPage"
  /api/v1/admin/event-resends:
    post:
      operationId: resendEvents
      tags: [admin webhook endpoints]
      summary: Send events again to an endpoint or to the topic
      description: >-
        One event, or those of a span of time. They keep their ids. Every subscriber of the topic gets them. Role `ops`.
      x-problems: [malformed-request, validation-failed, endpoint-not-found, event-not-found, endpoint-off, endpoint-limit]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AskResend"
            example: {topic: true, from: "2026-01-01T00:00:00Z", reason: a subscriber lost its events}
      responses:
        "202":
          description: The resend.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Resend"
    get:
      operationId: listResends
      tags: [admin webhook endpoints]
      summary: List all resends
      description: >-
        Newest first. Role `ops`.
      parameters:
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of resends.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResendPage"
  /api/v1/admin/inbox-entries:
    get:
      operationId: listInboxEntries
      tags: [admin inbox]
      summary: Search processed messages and callbacks, newest first
      description: >-
        Returns messages that match all parameters. They are kept for `justonce.messages.inbox-retention`; until then, another delivery has no
        effect. Follow the `Link` header for the next page. Role `ops`.
      parameters:
        - name: consumer
          in: query
          description: "`payment-results`, `orders`, `stock-movements`, or `webhook:` and a provider"
          schema: {type: string}
        - name: messageId
          in: query
          schema: {type: string}
        - name: receivedAfter
          in: query
          schema: {type: string, format: date-time}
        - name: receivedBefore
          in: query
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of messages.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/InboxEntryPage"
  /api/v1/admin/message-failures:
    get:
      operationId: listMessageFailures
      tags: [admin inbox]
      summary: Search failed messages and callbacks, latest failure first
      description: >-
        Returns messages that match all parameters. Some are being redelivered, others are dead letters. They are kept for
        `justonce.messages.failure-retention`. Follow the `Link` header for the next page. Role `ops`.
      parameters:
        - name: consumer
          in: query
          description: "`payment-results`, `orders`, `stock-movements`, or `webhook:` and a provider"
          schema: {type: string}
        - name: messageId
          in: query
          schema: {type: string}
        - name: failedAfter
          in: query
          schema: {type: string, format: date-time}
        - name: failedBefore
          in: query
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of failures.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MessageFailurePage"
  /api/v1/admin/fail-fast:
    get:
      operationId: readFailFast
      tags: [admin fail-fast]
      summary: Read the fail-fast switch
      description: Role `ops`.
      responses:
        "200":
          description: The operators' setting for all nodes, and the state of this node.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FailFast"
    put:
      operationId: setFailFast
      tags: [admin fail-fast]
      summary: Set the fail-fast switch
      description: >-
        `closed`: all nodes refuse protected operations with 503 `idempotency-unavailable`, with or without a key and without using the
        database. Reads and callbacks still work. `automatic`: each node refuses them only while its database fails. This node changes at
        once, the others within two seconds. Idempotent by itself; ignores a key. Role `ops`.
      x-problems: [malformed-request, validation-failed, store-unavailable]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetFailFast"
            example: {mode: automatic, reason: the maintenance is over}
      responses:
        "200":
          description: The switch is set.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FailFast"
  /api/v1/admin/recoveries:
    get:
      operationId: listRecoveries
      tags: [admin recoveries]
      summary: List restores, and failovers that may have lost commits
      description: The open ones first, then the newest; 50 at most. Role `ops`.
      responses:
        "200":
          description: The recoveries.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryList"
  /api/v1/admin/recoveries/{id}/check:
    parameters:
      - {name: id, in: path, required: true, description: the recovery's id, schema: {type: string, format: uuid}}
    post:
      operationId: checkRecovery
      tags: [admin recoveries]
      summary: Mark a recovery as checked
      description: Ends its alert, and lets the overdue orders from before it expire. Role `ops`.
      x-problems: [malformed-request, validation-failed, not-found]
      requestBody:
        $ref: "#/components/requestBodies/Reason"
      responses:
        "200":
          description: It is checked, now or before.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Recovery"
  /api/v1/admin/audit:
    get:
      operationId: listAuditEntries
      tags: [admin audit]
      summary: List the actions of operators, newest first
      description: Follow the `Link` header for the next page. Role `ops`.
      parameters:
        - name: target
          in: query
          description: only actions on this target, for example a payment's id
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of actions.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditEntryPage"
  /api/v1/admin/idempotency-records:
    get:
      operationId: listIdempotencyRecords
      tags: [admin idempotency records]
      summary: Search the idempotency records of all tenants, newest first
      description: >-
        Returns records that match all parameters. A key held by a running transaction has no record yet. Follow the `Link` header for the
        next page. Role `ops`.
      parameters:
        - name: tenant
          in: query
          description: the scope of the key; an operator without a tenant has the scope `user:` and its name
          schema: {type: string}
        - name: key
          in: query
          schema: {type: string}
        - name: state
          in: query
          schema:
            $ref: "#/components/schemas/RecordState"
        - name: createdAfter
          in: query
          schema: {type: string, format: date-time}
        - name: createdBefore
          in: query
          schema: {type: string, format: date-time}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of records.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IdempotencyRecordPage"
  /api/v1/admin/idempotency-records/{id}:
    parameters:
      - $ref: "#/components/parameters/recordId"
    get:
      operationId: readIdempotencyRecord
      tags: [admin idempotency records]
      summary: Read an idempotency record
      description: Includes the hash of the stored answer's body, but not the body. Role `ops`.
      x-problems: [record-not-found]
      responses:
        "200":
          description: The record.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IdempotencyRecord"
  /api/v1/admin/idempotency-records/{id}/release:
    parameters:
      - $ref: "#/components/parameters/recordId"
    post:
      operationId: releaseIdempotencyRecord
      tags: [admin idempotency records]
      summary: Release a leased key
      description: >-
        Ends the lease now. The run that holds the key can no longer commit, and the next retry of the same request runs the operation. Other
        requests with the key are still refused. What the run did at another system is not undone. Its node notices within two seconds. Role
        `ops`.
      x-problems: [malformed-request, validation-failed, record-not-found, record-held]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReleaseIdempotencyRecord"
      responses:
        "200":
          description: The key is released.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReleasedIdempotencyRecord"
  /api/v1/admin/idempotency-records/{id}/expiry:
    parameters:
      - $ref: "#/components/parameters/recordId"
    post:
      operationId: expireIdempotencyRecord
      tags: [admin idempotency records]
      summary: Expire a record now
      description: >-
        Deletes the stored answer. The next request with this key **runs the operation again**. Nodes may replay the old answer for two more
        seconds. Role `ops`.
      x-problems: [malformed-request, validation-failed, record-not-found, record-held]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExpireIdempotencyRecord"
            example: {reason: the shop used the key by mistake}
      responses:
        "200":
          description: The key can be used again.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExpiredIdempotencyRecord"
  /api/v1/admin/running-keys:
    get:
      operationId: listRunningKeys
      tags: [admin idempotency records]
      summary: List the idempotency keys of running requests on this node
      description: Includes keys held by a transaction, which have no record yet. Does not use the database. Role `ops`.
      responses:
        "200":
          description: All running keys, longest running first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningKeys"
  /api/v1/admin/api-keys:
    get:
      operationId: listApiKeys
      tags: [admin api keys]
      summary: List the API keys of all clients, newest first
      description: >-
        Includes disabled keys. The keys themselves cannot be read. Follow the `Link` header for the next page. Role `ops`.
      parameters:
        - name: client
          in: query
          description: only keys of this client
          schema: {type: string}
        - name: tenant
          in: query
          description: only keys of this tenant
          schema: {type: string}
        - $ref: "#/components/parameters/limit"
        - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: A page of API keys.
          headers:
            Link:
              $ref: "#/components/headers/Link"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApiKeyPage"
    post:
      operationId: createApiKey
      tags: [admin api keys]
      summary: Create an API key for a client
      description: >-
        Only the first answer contains the key: the server stores its SHA-256, and a replay has null instead. If you lose the first answer,
        revoke the key and create another. Role `ops`.
      x-problems: [malformed-request, validation-failed]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateApiKey"
            example: {client: web-shop, tenant: acme, roles: [orders, payments], reason: a new shop}
      responses:
        "201":
          description: The key is valid from now on.
          headers:
            Location:
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NewApiKey"
  /api/v1/admin/api-keys/{id}:
    parameters:
      - $ref: "#/components/parameters/apiKeyId"
    get:
      operationId: readApiKey
      tags: [admin api keys]
      summary: Read an API key's details
      description: Does not include the key itself. Role `ops`.
      x-problems: [api-key-not-found]
      responses:
        "200":
          description: The API key.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApiKey"
    delete:
      operationId: revokeApiKey
      tags: [admin api keys]
      summary: Revoke an API key
      description: >-
        Cannot be undone. This node refuses the key at once, the others within 5 seconds. The last key with the role `ops` that is enabled
        without an end date cannot be revoked. Idempotent by itself; ignores a key. Works while the fail-fast switch is closed. Role `ops`.
      x-problems: [api-key-not-found, last-operator-key, busy]
      parameters:
        - name: reason
          in: query
          description: for the audit log; no control characters, no space at the start or end
          schema: {type: string, minLength: 1, maxLength: 1024}
      responses:
        "200":
          description: The key is disabled, or already was.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApiKey"
  /api/v1/admin/api-keys/{id}/rotation:
    parameters:
      - $ref: "#/components/parameters/apiKeyId"
    post:
      operationId: rotateApiKey
      tags: [admin api keys]
      summary: Replace an API key
      description: >-
        The new key has the same client, tenant and roles, and is shown once, like any new key. The old one is disabled at once, or after the
        overlap. A key can be replaced once. The last key with the role `ops` that is enabled without an end date needs an overlap, so that a
        lost answer locks nobody out. A key with both a tenant and the role `ops` gets 422. Role `ops`.
      x-problems: [malformed-request, validation-failed, api-key-not-found, api-key-state-conflict, last-operator-key]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RotateApiKey"
            example: {overlap: PT1H, reason: the yearly rotation}
      responses:
        "201":
          description: The new key.
          headers:
            Location:
              description: address of the new key
              schema: {type: string}
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RotatedApiKey"
  /api/v1/webhooks/{provider}:
    parameters:
      - name: provider
        in: path
        required: true
        schema: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        example: demo
    post:
      operationId: receiveCallback
      tags: [callbacks]
      summary: Report a payment event
      description: >-
        For payment providers, which sign their callbacks as Standard Webhooks 1.0 describes; no API key. Each event takes effect once,
        however often it is delivered. A payment that fits no order is kept for an operator.
      security: []
      x-problems: [malformed-request, unreadable-body, signature-invalid, message-id-reused, payload-too-large, unsupported-media-type, busy, effect-unknown]
      parameters:
        - name: webhook-id
          in: header
          required: true
          description: the event's id, the same for every delivery; printable ASCII without a full stop
          schema: {type: string, minLength: 1, maxLength: 255}
        - name: webhook-timestamp
          in: header
          required: true
          description: when this delivery was sent, in seconds since 1970-01-01
          schema: {type: integer, format: int64}
        - name: webhook-signature
          in: header
          required: true
          description: "one or more signatures, separated by spaces: `v1,` and the base64 of the HMAC-SHA256 of `id.timestamp.body`"
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaymentEvent"
            example:
              type: payment.settled
              data: {orderId: 018f0000-0000-7000-8000-000000000001, providerRef: charge-1001, amountMinor: 2580, currency: EUR}
      responses:
        "200":
          description: The event was received. Do not send it again.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CallbackOutcome"
webhooks:
  order.placed:
    post:
      operationId: onOrderPlaced
      tags: [events]
      summary: An order was placed
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderPlacedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.paid:
    post:
      operationId: onOrderPaid
      tags: [events]
      summary: An order was paid
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderPaidEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.cancelled:
    post:
      operationId: onOrderCancelled
      tags: [events]
      summary: An order was cancelled
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderCancelledEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.expired:
    post:
      operationId: onOrderExpired
      tags: [events]
      summary: An order has expired unpaid
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderExpiredEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.refunded:
    post:
      operationId: onOrderRefunded
      tags: [events]
      summary: A refund was made
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderRefundedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.refund-failed:
    post:
      operationId: onOrderRefundFailed
      tags: [events]
      summary: A refund has failed
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderRefundFailedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.disputed:
    post:
      operationId: onOrderDisputed
      tags: [events]
      summary: A dispute was opened
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderDisputedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.dispute-won:
    post:
      operationId: onOrderDisputeWon
      tags: [events]
      summary: A dispute was won
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderDisputeWonEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.dispute-lost:
    post:
      operationId: onOrderDisputeLost
      tags: [events]
      summary: A dispute was lost
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderDisputeLostEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.authorized:
    post:
      operationId: onOrderAuthorized
      tags: [events]
      summary: Money is held for an order
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderAuthorizedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.authorization-ended:
    post:
      operationId: onOrderAuthorizationEnded
      tags: [events]
      summary: A hold has ended without a capture
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderAuthorizationEndedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.capture-failed:
    post:
      operationId: onOrderCaptureFailed
      tags: [events]
      summary: A capture has failed
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderCaptureFailedEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  order.overdue:
    post:
      operationId: onOrderOverdue
      tags: [events]
      summary: An invoice is unpaid after its due date
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderOverdueEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
  endpoint.test:
    post:
      operationId: onEndpointTest
      tags: [events]
      summary: A test event was requested
      security: []
      parameters:
        - $ref: "#/components/parameters/eventId"
        - $ref: "#/components/parameters/eventTimestamp"
        - $ref: "#/components/parameters/eventSignature"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EndpointTestEvent"
      responses:
        "2XX":
          $ref: "#/components/responses/EventAccepted"
components:
  headers:
    Link:
      description: link to the next page, with `rel="next"`; missing on the last page
      schema: {type: string}
  securitySchemes:
    apiKey:
      type: http
      scheme: bearer
      description: The API key of a client, or an access token of the configured OpenID Connect provider. It has roles and may belong to a tenant.
  parameters:
    endpointId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    endpointTenant:
      name: tenant
      in: query
      description: only endpoints of this tenant
      schema: {type: string}
    troubled:
      name: troubled
      in: query
      description: "`true` lists only those that fail, or that Justonce has switched off, and `false` only the others"
      schema: {type: boolean}
    deliveryState:
      name: state
      in: query
      description: only those in this state
      schema:
        $ref: "#/components/schemas/DeliveryState"
    deliveryOrder:
      name: orderId
      in: query
      description: only events of this order
      schema: {type: string}
    attemptEvent:
      name: eventId
      in: query
      description: only tries of this event
      schema: {type: string}
    sku:
      name: sku
      in: path
      description: >-
        Percent-encoded, also `/`. A path cannot name the skus `.` and `..`, nor one such as `../a`.
      required: true
      schema: {type: string}
      example: espresso-beans-1kg
    # Its example is another product, so that trying to change or withdraw one does not break the examples of orders.
    skuToChange:
      name: sku
      in: path
      description: Percent-encoded, also `/`, and with the same limits as when a product is read.
      required: true
      schema: {type: string}
      example: green-tea-250g
    shopReference:
      name: reference
      in: query
      description: the shop's own number of the order
      schema: {type: string}
    owed:
      name: owed
      in: query
      description: "`true` lists only paid orders whose `owedMinor` is above 0, and `false` only the others"
      schema: {type: boolean}
    overdue:
      name: overdue
      in: query
      description: "`true` lists only unpaid orders whose `dueAt` has passed, and `false` only the others"
      schema: {type: boolean}
    email:
      name: email
      in: query
      description: short for `metadata.email`
      schema: {type: string}
    metadataEmail:
      name: metadata.email
      in: query
      description: >-
        only orders with this value in their `metadata`. The whole value must match, ignoring letter case and spaces. There is a parameter
        `metadata.KEY` for each key of the setting `justonce.order.searchable-metadata`, by default `email`, `name` and `company`. Another key,
        or a value that differs from that of `email`, gets 422
      schema: {type: string}
    metadataName:
      name: metadata.name
      in: query
      description: as `metadata.email`, for the key `name`
      schema: {type: string}
    metadataCompany:
      name: metadata.company
      in: query
      description: as `metadata.email`, for the key `company`
      schema: {type: string}
    placedFrom:
      name: from
      in: query
      description: only orders whose `createdAt` is then or later; a day such as `2030-12-31` in the business time zone, or an RFC 3339 time
      schema: {type: string}
    placedTo:
      name: to
      in: query
      description: only orders whose `createdAt` is then or earlier; a day, all of which is included, or an RFC 3339 time
      schema: {type: string}
    limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    after:
      name: after
      in: query
      description: opaque cursor from the `Link` header of the previous page
      schema: {type: string}
    orderId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    paymentId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    reversalId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    apiKeyId:
      name: id
      in: path
      required: true
      description: from the list; not the key itself
      schema: {type: string, format: uuid}
    importId:
      name: id
      in: path
      required: true
      schema: {type: string}
    consumedQueue:
      name: queue
      in: query
      description: the queue or topic that the messages came from, by its default name; `answers` for all reply queues
      schema:
        type: string
        enum: [justonce.payment-results, justonce.orders, justonce.stock-movements, justonce.order-events, answers]
        default: justonce.payment-results
    deadLetterId:
      name: id
      in: path
      required: true
      description: opaque, from the list; changes each time the message becomes a dead letter
      schema: {type: string, pattern: "^[A-Za-z0-9_-]+$"}
    outboxEventId:
      name: id
      in: path
      required: true
      description: the event's id, as in the list and in the message
      schema: {type: string, format: uuid}
    recordId:
      name: id
      in: path
      required: true
      description: opaque, from the list
      schema: {type: string, pattern: "^[A-Za-z0-9_-]+$"}
    eventId:
      name: webhook-id
      in: header
      required: true
      description: the event's `id`
      schema: {type: string}
    eventTimestamp:
      name: webhook-timestamp
      in: header
      required: true
      description: when this delivery was sent, in seconds since 1970-01-01
      schema: {type: string}
    eventSignature:
      name: webhook-signature
      in: header
      required: true
      description: "one or more signatures, separated by spaces: `v1,` and the base64 of the HMAC-SHA256 of `id.timestamp.body`"
      schema: {type: string}
  responses:
    EventAccepted:
      description: The event is accepted. 410 switches the endpoint off, and any other status is a failed attempt.
  requestBodies:
    OptionalReason:
      required: false
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/OptionalReason"
          example: {reason: see ticket 4711}
    Reason:
      required: true
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Reason"
          example: {reason: see ticket 4711}
  schemas:
    Product:
      type: object
      required: [sku, name, currency, priceMinor, available, reserved, sold, withdrawn]
      properties:
        sku: {type: string}
        name: {type: [string, "null"]}
        currency: {type: string}
        priceMinor: {type: integer, format: int64, description: price of one piece in minor units}
        available: {type: integer, format: int64, description: pieces that can be ordered}
        reserved: {type: integer, format: int64, description: pieces of orders that wait for their payment}
        sold: {type: integer, format: int64, description: "units of paid orders, including those that were returned later"}
        withdrawn: {type: boolean, description: whether it is not sold any more}
        trackStock: {type: boolean, description: "if false, it is never sold out, and orders change none of its counts"}
    ProductPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Product"
    ProductImport:
      type: object
      required: [id, state, startedAt, rowsRead, rowsApplied]
      properties:
        id: {type: string}
        state:
          type: string
          enum: [READING, REFUSED, PREVIEWED, APPLYING, DONE, LOST]
          description: products are changed in `APPLYING` only; `LOST` means that the server stopped or failed before it had read the file
        startedAt: {type: string, format: date-time}
        rowsRead: {type: integer}
        rowsApplied: {type: integer}
        made: {type: integer, description: new products}
        changed: {type: integer}
        unchanged: {type: integer}
        wrong: {type: integer, description: how many things are wrong}
        problems:
          type: array
          description: the first 100 of them
          items:
            $ref: "#/components/schemas/RowProblem"
        changes:
          type: array
          description: the first 100
          items:
            $ref: "#/components/schemas/RowChange"
        place: {type: string, description: "the sheet, or how a CSV file was understood"}
        headerRow: {type: integer}
        skipped: {type: integer, description: rows that were left out}
        hiddenRows: {type: integer, format: int64, description: "rows that were read although the sheet hides them; `warnings` names the first 100"}
        warnings:
          type: array
          description: what does not stop the import; the first 100 of each code
          items:
            $ref: "#/components/schemas/RowProblem"
        columns:
          $ref: "#/components/schemas/ImportColumns"
        sheets:
          type: array
          items: {type: string}
        ignoredColumns:
          type: array
          description: titles, written as in `columns`
          items: {type: string}
        ignoredSheets:
          type: array
          items: {type: string}
    ImportColumns:
      type: object
      description: the title of the column that was taken for each field; with its position, as in `Price@C`, if another column has the same title
      additionalProperties: {type: string}
    RowProblem:
      type: object
      required: [row, column, code, detail]
      properties:
        row: {type: integer, description: "as spreadsheets count them, from 1; 0 for the whole file"}
        column: {type: string}
        code: {type: string}
        detail: {type: string}
    RowChange:
      type: object
      required: [row, sku, new, currency, changes]
      properties:
        row: {type: integer}
        sku: {type: string}
        new: {type: boolean}
        currency: {type: string}
        changes:
          $ref: "#/components/schemas/RowDifferences"
    RowDifferences:
      type: object
      description: by member of the product
      additionalProperties:
        $ref: "#/components/schemas/MemberChange"
    MemberChange:
      type: object
      required: [from, to]
      properties:
        from: {type: string}
        to: {type: string}
    PutProduct:
      type: object
      additionalProperties: false
      required: [name, currency, priceMinor]
      properties:
        name:
          $ref: "#/components/schemas/Text"
          maxLength: 255
        currency: {type: string, description: an ISO 4217 code}
        priceMinor: {type: integer, format: int64, minimum: 0, maximum: 1000000000000, description: price of one piece in minor units}
        trackStock: {type: boolean, description: "false for what is never sold out. Left out, it stays as it is, and is true for a new product"}
    StockMovement:
      type: object
      required: [sku, reference, quantity, available, reason, actor, at]
      properties:
        sku: {type: string}
        reference: {type: string}
        quantity: {type: integer, format: int64, description: below 0 for pieces that went}
        available: {type: integer, format: int64, description: pieces that could be ordered afterwards}
        reason: {type: [string, "null"]}
        actor: {type: string, description: the client or operator who said so}
        at: {type: string, format: date-time}
    StockMovementPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/StockMovement"
    MoveStock:
      type: object
      additionalProperties: false
      required: [quantity, reference]
      properties:
        quantity: {type: integer, format: int64, minimum: -1000000000, maximum: 1000000000, description: below 0 for pieces that went; not 0}
        reference:
          $ref: "#/components/schemas/Text"
          maxLength: 255
          description: tells this movement from others of the product, such as the number of a delivery
        reason: {type: string, minLength: 1, maxLength: 1024}
    Metadata:
      type: object
      maxProperties: 20
      additionalProperties: {type: string, maxLength: 500}
      description: strings that come back with the order, under names of up to 64 characters
    Adjustment:
      type: object
      additionalProperties: false
      required: [label, amountMinor]
      properties:
        label:
          $ref: "#/components/schemas/Text"
          maxLength: 64
        amountMinor: {type: integer, format: int64, description: in minor units; below 0 for a discount}
    JournalEntryKind:
      type: string
      enum: [PAYMENT, REFUND, DISPUTE, WRITE_OFF, REVERSAL, ALLOCATION]
    JournalEntryCategory:
      type: string
      description: >-
        `NOT_CAPTURED` writes off the rest of a hold. `UNKNOWN_PAYMENT` is a refund or dispute whose payment and order are unknown.
      enum: [ORDINARY, NOT_CAPTURED, UNKNOWN_PAYMENT]
    JournalEntry:
      type: object
      required: [id, day, bookedAt, valueDate, kind, subject, amountMinor, writtenOffMinor, currency, provider, providerRef,
        refundOrDisputeRef, orderId, orderReference, paymentId, tenant, channel, decidedBy, category]
      properties:
        id: {type: string, format: uuid}
        day: {type: string, format: date}
        bookedAt: {type: string, format: date-time}
        valueDate: {type: [string, "null"], format: date, description: "the day on which the money moved, if that is known to be before `day`, or if an operator gave one for a payment"}
        kind:
          $ref: "#/components/schemas/JournalEntryKind"
        subject: {type: string, enum: [PAYMENT, REFUND, DISPUTE, WRITE_OFF], description: what a reversal or an allocation is about}
        amountMinor: {type: integer, format: int64, description: "positive for money that the provider gains; 0 in a write-off"}
        writtenOffMinor: {type: integer, format: int64, description: negative if a write-off is taken back}
        currency: {type: string}
        provider: {type: [string, "null"], description: null in a write-off}
        providerRef: {type: [string, "null"], description: "the provider's reference of the payment"}
        refundOrDisputeRef: {type: [string, "null"], description: "the provider's id of the refund or dispute"}
        orderId: {type: [string, "null"], description: null for unapplied money}
        orderReference: {type: [string, "null"]}
        paymentId: {type: [string, "null"]}
        tenant: {type: [string, "null"]}
        channel: {type: [string, "null"], description: "`API`, `CALLBACK`, `QUEUE` or `OPERATOR`; null if Justonce acted by itself"}
        decidedBy: {type: [string, "null"], description: the operator}
        category:
          $ref: "#/components/schemas/JournalEntryCategory"
    JournalPage:
      type: object
      required: [from, to, timeZone, final, finalThrough, cursor, items]
      properties:
        from: {type: [string, "null"], format: date}
        to: {type: string, format: date}
        timeZone: {type: string}
        final: {type: boolean, description: whether the selected days can get no further entries}
        finalThrough: {type: [string, "null"], format: date, description: the last day that is final}
        cursor: {type: [string, "null"], description: "the `after` that continues behind this page; null if there was no entry yet"}
        items:
          type: array
          items:
            $ref: "#/components/schemas/JournalEntry"
    MoneyFigure:
      type: string
      enum: [applied, waiting, returned, givenBack, disputed]
    MoneyOfDay:
      type: object
      required: [day, provider, currency, arrivedMinor, appliedMinor, waitingMinor, returnedMinor, givenBackMinor, disputedMinor,
        unreadable]
      properties:
        day: {type: string, format: date}
        provider: {type: string}
        currency: {type: [string, "null"], description: null for payments without readable data}
        arrivedMinor: {type: integer, format: int64, description: what came on the day; the next three together}
        appliedMinor: {type: integer, format: int64, description: "of it, what pays orders"}
        waitingMinor: {type: integer, format: int64, description: "of it, what is unapplied"}
        returnedMinor: {type: integer, format: int64, description: "of it, what was sent back without having paid an order"}
        givenBackMinor: {type: integer, format: int64, description: "refunds of the day, whenever the money had come"}
        disputedMinor: {type: integer, format: int64, description: disputes of the day that are open or lost}
        unreadable: {type: integer, description: number of payments without readable data}
    MoneyList:
      type: object
      required: [from, to, timeZone, items]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        timeZone: {type: string, description: of the days}
        items:
          type: array
          items:
            $ref: "#/components/schemas/MoneyOfDay"
    MoneyMovement:
      type: object
      required: [id, at, type, state, countsAs, provider, providerRef, refundOrDisputeRef, orderId, amountMinor, currency]
      properties:
        id: {type: string}
        at: {type: string, format: date-time}
        type: {type: string, enum: [payment, refund, dispute]}
        state: {type: string, enum: [APPLIED, UNAPPLIED, REFUNDED, DONE, NOTED, FAILED, OPEN, LOST, WON]}
        countsAs:
          description: the sum of the day in which it counts; null for none
          anyOf:
            - $ref: "#/components/schemas/MoneyFigure"
            - type: "null"
        provider: {type: string}
        providerRef: {type: [string, "null"], description: "the provider's name of the payment"}
        refundOrDisputeRef: {type: [string, "null"], description: "the provider's name of the refund or dispute"}
        orderId: {type: [string, "null"]}
        amountMinor: {type: [integer, "null"], format: int64}
        currency: {type: [string, "null"]}
    MoneyMovementPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MoneyMovement"
    UnassignedReversal:
      type: object
      required: [id, at, paymentId, amountMinor, currency]
      properties:
        id: {type: string, format: uuid}
        at: {type: string, format: date-time, description: when it was first reported}
        paymentId: {type: string, format: uuid, description: a payment of its receipt}
        amountMinor: {type: integer, format: int64, description: "its whole amount, which the shares of an assignment must add up to; for a tenant that shares the receipt, only that tenant's amount"}
        currency: {type: string}
    UnassignedReversalPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/UnassignedReversal"
    MoneyCheck:
      type: object
      required: [currency, figure, listedMinor, withoutOrderMinor, ordersMinor, differenceMinor]
      properties:
        currency: {type: string}
        figure:
          $ref: "#/components/schemas/MoneyFigure"
        listedMinor: {type: integer, format: int64, description: "the sum of the payments, refunds or disputes"}
        withoutOrderMinor: {type: integer, format: int64, description: "of it, what belongs to no order"}
        ordersMinor: {type: integer, format: int64, description: the sum that the orders show}
        differenceMinor: {type: integer, format: int64, description: what is left; 0 if all is well}
    MoneyCheckList:
      type: object
      required: [items, findings]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        timeZone: {type: string, description: of the days}
        items:
          type: array
          items:
            $ref: "#/components/schemas/MoneyCheck"
        findings:
          type: array
          description: up to 100 of each type for each day, or for all time if no days are given
          items:
            $ref: "#/components/schemas/MoneyFinding"
    MoneyFinding:
      type: object
      required: [type, paymentId, orderId, reversalId, amountMinor, currency]
      properties:
        type:
          type: string
          description: >-
            `UNASSIGNED_REVERSAL`, `RECEIPT_OVER_REVERSED`, `PAYMENT_OVER_REVERSED`, `SHARES_DO_NOT_ADD_UP`, `CLAIM_CONTRADICTED`,
            `POSSIBLY_SAME_MONEY`, `PAYMENT_NOT_CAPTURED`, `REFUND_TAKEN_AS_RELEASE`, `REFUND_POSSIBLY_RELEASE`,
            `REMAINDER_POSSIBLY_REFUNDED`, `ORDER_PAID_WITH_REFUNDED_MONEY`, `OTHER_PAYMENT_REFUNDED`, `POSSIBLY_SAME_REFUND`,
            `ORDER_OWED` or `ORDER_OVERPAID`
        paymentId: {type: [string, "null"]}
        orderId: {type: [string, "null"]}
        reversalId: {type: [string, "null"], description: the id of a refund or dispute}
        amountMinor: {type: integer, format: int64, description: "the amount that is unclear, missing or in excess"}
        currency: {type: string}
    FailFastMode:
      type: string
      enum: [closed, automatic]
    RecoveryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Recovery"
    Recovery:
      type: object
      required: [id, cause, completeUntil, noticedAt, holdUntil, checkedAt, checkedBy, checklist]
      properties:
        id: {type: string, format: uuid}
        cause: {type: string, enum: [RESTORE, FAILOVER]}
        completeUntil: {type: string, format: date-time, description: what was committed before then is still there}
        noticedAt: {type: string, format: date-time, description: the end of the period whose commits may be lost}
        holdUntil: {type: string, format: date-time, description: "unpaid orders from before `noticedAt` do not expire before then, unless it is checked"}
        checkedAt: {type: [string, "null"], format: date-time, description: null while it is open}
        checkedBy: {type: [string, "null"], description: the operator who checked it}
        checklist: {type: array, items: {type: string}, description: "what to check, for people"}
        notes: {type: array, items: {type: string}, description: exceptions and additions to the checklist}
        journalFrom: {type: string, format: date, description: the first day of the journal that must be exported again}
        journalTo: {type: string, format: date, description: the last such day}
    FailFast:
      type: object
      required: [mode, reason, changedBy, changedAt, closed, causes]
      properties:
        mode:
          description: the operators' setting; null if this node cannot read it
          anyOf:
            - $ref: "#/components/schemas/FailFastMode"
            - type: "null"
        reason: {type: [string, "null"], description: "the operator's reason"}
        changedBy: {type: [string, "null"], description: the operator who changed it last}
        changedAt: {type: [string, "null"], format: date-time}
        closed: {type: boolean, description: whether this node refuses protected operations}
        causes:
          type: array
          description: why this node refuses them
          items:
            type: string
            enum: [manual, store-failures, unreadable]
    ApprovalStatus:
      type: string
      enum: [WAITING, APPROVED, REJECTED, FAILED]
      description: "`FAILED` means that the action is no longer possible, or that the balance of its order or payment has changed since it was requested"
    Approval:
      type: object
      required: [id, status, kind, subjectId, orderId, tenant, amountMinor, currency, details, reason, requestedBy, requestedAt, decidedBy,
        decidedAt, note]
      properties:
        id: {type: string, format: uuid}
        status:
          $ref: "#/components/schemas/ApprovalStatus"
        kind: {type: string, enum: [REFUND, MANUAL_PAYMENT, REFUND_OF_UNAPPLIED_PAYMENT, APPLY_PAYMENT, MARK_PAYMENT_REFUNDED, DISMISS_PAYMENT, MARK_REFUND_DONE, MARK_REFUND_FAILED, SPLIT_PAYMENT, CANCEL_ORDER, CAPTURE, MOVE_PAYMENT, MERGE_PAYMENTS, WRITE_OFF, ASSIGN_REVERSAL, RECORD_PAYMENT]}
        subjectId: {type: string, description: "the order, payment, refund or reversal that the request was sent to"}
        orderId: {type: [string, "null"]}
        tenant: {type: [string, "null"]}
        amountMinor: {type: integer, format: int64, description: what is at stake}
        currency: {type: string, description: "`XXX` if the payment is unreadable, and the amount is not known"}
        details:
          $ref: "#/components/schemas/ApprovalDetails"
        effects:
          type: array
          description: what the action does to each order, as planned when it was requested
          items:
            $ref: "#/components/schemas/OrderEffect"
        reason: {type: string}
        requestedBy: {type: string}
        requestedAt: {type: string, format: date-time}
        decidedBy: {type: [string, "null"]}
        decidedAt: {type: [string, "null"], format: date-time}
        note: {type: [string, "null"], description: why it was rejected or has failed}
    OrderEffect:
      type: object
      required: [orderId, tenant, outstandingMinor, reversedMinor, amountMinor, writeOffMinor]
      properties:
        orderId: {type: string, format: uuid}
        tenant: {type: string}
        outstandingMinor: {type: integer, format: int64, description: what is due or owed before the action}
        reversedMinor: {type: integer, format: int64, description: "what is refunded or disputed before the action; for a refund, with the pending refunds"}
        amountMinor: {type: integer, format: int64, description: the money that the order gains; below 0 if it loses money}
        returnedMinor: {type: integer, format: int64, description: "the part of that money that is refunded or disputed already, and pays nothing; left out if 0"}
        writeOffMinor: {type: integer, format: int64, description: the debt that is given up; below 0 if a write-off is reversed}
    ApprovalDetails:
      type: object
      description: the other members of the request
      additionalProperties: true
    ApprovalList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Approval"
    AuditEntry:
      type: object
      required: [id, doneAt, actor, credential, action, target, reason, amountMinor, currency, outcome, orderId, orderReference]
      properties:
        id: {type: string}
        doneAt: {type: string, format: date-time}
        actor: {type: string, description: the operator}
        credential: {type: [string, "null"], description: "the API key and its maker, or the account at the identity provider"}
        action:
          type: string
          enum: [FAIL_FAST_CLOSED, FAIL_FAST_AUTOMATIC, PAYMENT_APPLIED, PAYMENT_REFUNDED, PAYMENT_DISMISSED, DEAD_LETTER_REDRIVEN, DEAD_LETTERS_REDRIVEN, DEAD_LETTER_DISCARDED, FAILURE_ACKNOWLEDGED, KEY_RELEASED,
            OUTBOX_EVENT_RETRIED, OUTBOX_EVENT_PARKED,
            ORDER_MARKED_PAID, RECORD_EXPIRED, API_KEY_CREATED, API_KEY_ROTATED, API_KEY_REVOKED, ENDPOINT_ENABLED, ENDPOINT_DISABLED, EVENTS_RESENT,
            LOGGED_IN, LOGIN_FAILED, LOGGED_OUT, ORDER_REFUNDED, REFUND_RESOLVED, PAYMENT_ATTEMPT_ENDED, PROVIDER_ASKED, PROVIDER_CHECKED, METADATA_ERASED,
            APPROVAL_REQUESTED, APPROVAL_GRANTED, APPROVAL_REJECTED, PRODUCT_SAVED, PRODUCT_WITHDRAWN, STOCK_MOVED, PRODUCTS_IMPORTED,
            RECOVERY_CHECKED, ORDER_CANCELLED, PAYMENT_CAPTURED, PAYMENT_SPLIT, PAYMENT_MOVED, PAYMENTS_MERGED, ORDER_WRITTEN_OFF, REVERSAL_ASSIGNED,
            PAYMENT_RECORDED]
        target: {type: [string, "null"], description: "what was changed, for example a payment's id"}
        reason: {type: [string, "null"]}
        amountMinor: {type: [integer, "null"], format: int64, description: "of an action about money; of a request for approval, what is at stake"}
        currency: {type: [string, "null"]}
        outcome:
          type: [string, "null"]
          description: "of an action about money: `DONE`, `REQUESTED`, `WAITING`, `REJECTED`, `FAILED`, `REFUND_MADE` or `REFUND_NOT_MADE`"
        orderId: {type: [string, "null"]}
        orderReference: {type: [string, "null"], description: the shop's number of that order}
    Endpoint:
      type: object
      required: [id, tenant, url, events, state, createdAt, offSince, failingSince, lastTakenAt, oldestWaitingSince]
      properties:
        id: {type: string, format: uuid}
        tenant: {type: string}
        url: {type: string}
        events:
          type: array
          items: {type: string}
        headerNames:
          type: array
          items: {type: string}
        state:
          type: string
          enum: [ENABLED, DISABLED, GONE, GIVEN_UP]
          description: "`GONE`: it answered 410. `GIVEN_UP`: it failed for days. Only `ENABLED` is sent anything."
        createdAt: {type: string, format: date-time}
        offSince: {type: [string, "null"], format: date-time}
        failingSince: {type: [string, "null"], format: date-time, description: the first of the failures since the last success}
        lastTakenAt: {type: [string, "null"], format: date-time}
        oldestWaitingSince: {type: [string, "null"], format: date-time, description: null when no event waits}
    EndpointWithSecret:
      allOf:
        - $ref: "#/components/schemas/Endpoint"
      type: object
      required: [secret, shown]
      properties:
        secret: {type: [string, "null"], description: "`whsec_` and a key in base64; null in a replay"}
        shown: {type: boolean, description: whether it was already shown}
    DeliveryState:
      type: string
      enum: [WAITING, TAKEN, FAILED]
    Delivery:
      type: object
      required: [eventId, type, orderId, state, tries, waitingSince, nextTryAt, endedAt, body]
      properties:
        eventId: {type: string, format: uuid}
        type: {type: string}
        orderId: {type: [string, "null"]}
        state:
          $ref: "#/components/schemas/DeliveryState"
        tries: {type: integer}
        waitingSince: {type: [string, "null"], format: date-time}
        nextTryAt: {type: [string, "null"], format: date-time, description: not before then}
        endedAt: {type: [string, "null"], format: date-time}
        body: {type: string, description: as it is sent}
    DeliveryAttempt:
      type: object
      required: [id, eventId, triedAt, durationMs, status, answer, failure]
      properties:
        id: {type: string, format: uuid}
        eventId: {type: string, format: uuid}
        triedAt: {type: string, format: date-time}
        durationMs: {type: integer}
        status: {type: [integer, "null"]}
        answer: {type: [string, "null"], description: the first kilobyte of the body}
        failure: {type: [string, "null"], description: why there was no answer}
    Resend:
      type: object
      required: [id, endpointId, eventId, from, to, beyondRetention, events, askedAt, endedAt]
      properties:
        id: {type: string, format: uuid}
        endpointId: {type: [string, "null"], description: null for the topic}
        eventId: {type: [string, "null"]}
        from: {type: [string, "null"], format: date-time}
        to: {type: [string, "null"], format: date-time}
        beyondRetention: {type: boolean, description: whether the oldest events of the span may have been deleted before}
        events: {type: integer, format: int64, description: how many were queued for the endpoint or sent to the topic so far}
        askedAt: {type: string, format: date-time}
        endedAt: {type: [string, "null"], format: date-time}
    EndpointPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Endpoint"
    DeliveryPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Delivery"
    DeliveryAttemptPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/DeliveryAttempt"
    ResendPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Resend"
    NewEndpoint:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, maxLength: 1024, description: "https, with a public address"}
        events:
          type: array
          minItems: 1
          items: {type: string}
          description: "types such as `order.paid`; default all"
        headers:
          $ref: "#/components/schemas/EndpointHeaders"
    EndpointHeaders:
      type: object
      description: sent with each event, and never shown. Replaces all; give them again with a new `url`
      maxProperties: 10
      additionalProperties: {type: string}
    EndpointChange:
      type: object
      additionalProperties: false
      properties:
        headers:
          $ref: "#/components/schemas/EndpointHeaders"
        url: {type: string, maxLength: 1024, description: "https, with a public address"}
        events:
          type: array
          minItems: 1
          items: {type: string}
          description: "types such as `order.paid`"
        enabled: {type: boolean, description: "left out, it stays as it is"}
    RotateEndpointSecret:
      type: object
      additionalProperties: false
      properties:
        overlap: {type: string, description: "an ISO 8601 duration up to P7D; default P1D"}
    EventChoice:
      type: object
      additionalProperties: false
      properties:
        eventId: {type: string, format: uuid, description: one event; or else give from}
        from: {type: string, format: date-time, description: the first instant of a span}
        to: {type: string, format: date-time, description: the first instant after it; default now}
    SwitchEndpoint:
      type: object
      additionalProperties: false
      required: [enabled, reason]
      properties:
        enabled: {type: boolean}
        reason: {type: string, minLength: 1, maxLength: 1024}
    AskResend:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        endpointId: {type: string, format: uuid, description: or else topic}
        topic: {type: boolean}
        eventId: {type: string, format: uuid, description: one event; or else give from}
        from: {type: string, format: date-time, description: the first instant of a span}
        to: {type: string, format: date-time, description: the first instant after it; default now}
        reason: {type: string, minLength: 1, maxLength: 1024}
    OutboxEventState:
      type: string
      enum: [WAITING, BEING_SENT, PARKED, SENT]
      description: >-
        `WAITING`: not sent yet; it may be waiting for an earlier event of its stream. `BEING_SENT`: a node is sending its stream, and this
        event is next. `PARKED`: an operator stopped it. `SENT`: the broker has it.
    OutboxEvent:
      type: object
      required: [id, stream, sequence, type, state, claimedBy, claimedUntil, createdAt, sentAt, parkedAt]
      properties:
        id: {type: string, format: uuid}
        stream: {type: string, description: the id of the order}
        sequence: {type: integer, description: its place in the stream}
        type: {type: string}
        state:
          $ref: "#/components/schemas/OutboxEventState"
        destination: {type: [string, "null"], description: "where it is sent, such as `topic:justonce.order-events`"}
        attempts: {type: integer, description: how often sending it has failed}
        lastError: {type: [string, "null"], description: "why the last attempt failed; for a waiting event, why this node's relay fails, if it does"}
        claimedBy: {type: [string, "null"], description: the relay that is sending it; otherwise null}
        claimedUntil: {type: [string, "null"], format: date-time, description: when another relay may take over; null unless it is being sent}
        createdAt: {type: string, format: date-time}
        sentAt: {type: [string, "null"], format: date-time}
        parkedAt: {type: [string, "null"], format: date-time}
    InboxEntry:
      type: object
      required: [consumer, messageId, bodySha256, receivedAt]
      properties:
        consumer: {type: string}
        messageId: {type: string}
        bodySha256: {type: string, description: hash of the body; the same id with another body is refused}
        receivedAt: {type: string, format: date-time, description: when it took effect}
    MessageFailure:
      type: object
      required: [consumer, messageId, bodySha256, reason, deliveryCount, failedAt]
      properties:
        consumer: {type: string}
        messageId: {type: string, description: "the message id; for a message without a usable id, a substitute name"}
        bodySha256: {type: [string, "null"], description: hash of the body; null if it is not text}
        reason: {type: string, description: reason of the last failure}
        deliveryCount: {type: integer, description: number of deliveries up to the last failure}
        failedAt: {type: string, format: date-time}
    RecordState:
      type: string
      enum: [RUNNING, ABANDONED, COMPLETED, EXPIRED]
      description: >-
        `RUNNING`: the request is running; retries get 409 `idempotency-request-in-progress`. `ABANDONED`: the request ended without an
        answer; the next retry of the same request runs, other requests get 409 `idempotency-key-reused`. `COMPLETED`: retries get the stored
        answer. `EXPIRED`: the key can be used again; the record will be deleted.
    IdempotencyRecord:
      type: object
      required: [id, tenant, key, state, fingerprint, owner, leaseUntil, status, bodyBytes, createdAt, completedAt, expiresAt]
      properties:
        id: {type: string, pattern: "^[A-Za-z0-9_-]+$"}
        tenant: {type: string}
        key: {type: string}
        state:
          $ref: "#/components/schemas/RecordState"
        fingerprint: {type: string, description: hash of the request}
        owner: {type: [string, "null"], description: the run that holds the key}
        leaseUntil: {type: [string, "null"], format: date-time}
        status: {type: [integer, "null"], description: HTTP status of the answer}
        bodyBytes: {type: [integer, "null"], description: length of the answer's body}
        bodySha256: {type: [string, "null"], description: hash of the answer's body; not in lists}
        createdAt: {type: string, format: date-time}
        completedAt: {type: [string, "null"], format: date-time}
        expiresAt: {type: string, format: date-time}
    ApiKey:
      type: object
      required: [id, client, tenant, roles, createdAt, disabledAt, expiresAt]
      properties:
        id: {type: string, format: uuid}
        client: {type: string}
        tenant: {type: [string, "null"], description: the tenant whose orders the client can use}
        roles:
          type: array
          items:
            $ref: "#/components/schemas/Role"
        createdAt: {type: string, format: date-time}
        disabledAt: {type: [string, "null"], format: date-time, description: when it was disabled}
        expiresAt: {type: [string, "null"], format: date-time, description: "when it stops working"}
        seesAllTenants: {type: boolean, description: "true for an operator without a tenant"}
        createdBy: {type: [string, "null"]}
    NewApiKey:
      allOf:
        - $ref: "#/components/schemas/ApiKey"
      type: object
      required: [key, shown]
      properties:
        key:
          type: [string, "null"]
          description: "to be sent as `Authorization: Bearer <key>`; null in a replay"
        shown: {type: boolean, description: whether it was already shown}
    CreateApiKey:
      type: object
      additionalProperties: false
      required: [client, roles, reason]
      properties:
        client:
          $ref: "#/components/schemas/Text"
          maxLength: 64
          description: the client's name, also used in the audit log; several keys may share it
        tenant:
          type: string
          minLength: 1
          maxLength: 64
          description: >-
            required for the roles `orders`, `payments` and `payments-in`, and not allowed with `ops`; must not start with `user:` or consist of 64 hexadecimal digits
        expiresAt: {type: string, format: date-time, description: when it stops working}
        roles:
          type: array
          minItems: 1
          uniqueItems: true
          items:
            $ref: "#/components/schemas/Role"
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
    Role:
      type: string
      enum: [orders, payments, payments-in, catalogue, gateway, viewer, support, finance, ops]
    PaymentStatus:
      type: string
      enum: [APPLIED, UNAPPLIED, REFUNDED, DISMISSED]
    Text:
      type: string
      minLength: 1
      description: no control characters, no space at the start or end
    PlaceOrder:
      type: object
      additionalProperties: false
      required: [currency, lines]
      properties:
        currency:
          $ref: "#/components/schemas/Currency"
        lines:
          type: array
          minItems: 1
          maxItems: 100
          items:
            $ref: "#/components/schemas/PlaceOrderLine"
        reference:
          $ref: "#/components/schemas/Text"
          maxLength: 64
          description: the shop's own number of the order; it can be used again when the order is cancelled or expired
        metadata:
          $ref: "#/components/schemas/Metadata"
        adjustments:
          type: array
          maxItems: 20
          items:
            $ref: "#/components/schemas/Adjustment"
          description: what changes the total and is no product, such as postage or a voucher. If the total is 0, the order is paid at once
        expiresAt: {type: string, format: date-time, description: until when it waits for its payment}
        partialPayments: {type: boolean, description: whether payments of any amount add up}
        capture: {type: string, enum: [automatic, manual], description: "`manual` only holds the money, until `captureOrder`; not with `partialPayments`"}
        dueAt: {type: string, format: date-time, description: "only without stock: the order stays payable after this time, and expires only by a given `expiresAt`"}
    ExtendOrder:
      type: object
      description: has one date or both
      additionalProperties: false
      properties:
        dueAt: {type: string, format: date-time, description: only for an order that has one}
        expiresAt: {type: string, format: date-time}
    CaptureOrder:
      type: object
      description: without an amount, all is captured
      additionalProperties: false
      properties:
        amountMinor:
          $ref: "#/components/schemas/Money"
    CaptureOrderOfAnyTenant:
      type: object
      description: without an amount, all is captured
      additionalProperties: false
      required: [reason]
      properties:
        amountMinor:
          $ref: "#/components/schemas/Money"
        reason: {type: string, minLength: 1, maxLength: 1024}
    PayOrder:
      type: object
      additionalProperties: false
      required: [provider, providerRef, amountMinor, currency]
      properties:
        provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        providerRef:
          $ref: "#/components/schemas/Text"
          maxLength: 255
          description: the provider's reference of the payment; the same in every Unicode form, and shown in NFC
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        valueDate: {type: [string, "null"], format: date, description: "the day on which the money moved, for the journal; not in the future"}
    Order:
      type: object
      required: [id, status, currency, totalMinor, lines, payment, createdAt, expiresAt]
      properties:
        id: {type: string, format: uuid}
        status:
          $ref: "#/components/schemas/OrderStatus"
        currency:
          $ref: "#/components/schemas/Currency"
        totalMinor: {type: integer, format: int64, minimum: 0, description: lines and adjustments in minor units}
        lines:
          type: array
          items:
            $ref: "#/components/schemas/OrderLine"
        payment:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/Payment"
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time, description: "`9999-01-01T00:00:00Z` for an invoice that never expires"}
        reference: {type: [string, "null"], description: the shop's own number of the order}
        metadata:
          $ref: "#/components/schemas/Metadata"
        adjustments:
          type: array
          items:
            $ref: "#/components/schemas/Adjustment"
        partialPayments: {type: boolean}
        paidMinor: {type: integer, format: int64, description: what was paid}
        dueMinor: {type: integer, format: int64, description: "what is still to be paid; 0 once the order is paid, cancelled or expired"}
        owedMinor: {type: integer, format: int64, description: "what a paid order lacks, as after a lost dispute or a correction; 0 in any other status"}
        writtenOffMinor: {type: integer, format: int64, description: "the debt that was given up by a write-off, an accepted difference or a partial capture"}
        refundedMinor: {type: integer, format: int64, description: "what was given back, as the provider tells"}
        disputedMinor: {type: integer, format: int64, description: what customers' banks want back or have got back}
        payments:
          type: array
          description: all payments of the order, the first ones first
          items:
            $ref: "#/components/schemas/Payment"
        paymentProcessing: {type: boolean, description: "the customer has paid by a slow method, and the order waits for the money"}
        capture: {type: string, description: "`manual`; missing otherwise, as is `authorization`"}
        authorization:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/PaymentAuthorization"
        dueAt: {type: string, format: date-time, description: "missing unless it was given, as is `overdue`"}
        overdue: {type: boolean, description: whether it is unpaid after `dueAt`}
    Payment:
      type: object
      required: [id, provider, providerRef, amountMinor, currency, paidAt]
      properties:
        id: {type: string, format: uuid}
        provider: {type: string}
        providerRef: {type: string}
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        paidAt: {type: string, format: date-time}
    HistoryEntry:
      type: object
      required: [type, at]
      properties:
        type:
          type: string
          description: >-
            `paid` is the attempt that paid the order, and `payment-attempt` any other. `part-paid` is a partial payment, including the last one.
            `payments-released`: the partial payments were taken off the order, to be refunded. `difference-accepted`: the order counts as paid
            with this much more or less, by an operator's decision or a partial capture. `payment-resolution`: an operator decided about a payment.
            `allocation-reversed`: a payment was taken off the order, by a correction or because it was never captured. `payments-merged`: two
            records were the same money. `payment-corrected`: the payment's amount changed by this much. `written-off`: this much debt was given
            up. `reversal-assigned`: an operator changed the order's share of a refund or dispute by this much. `payment-failed`,
            `payment-expired`, `payment-cancelled`, `payment-refused` and `payment-attempt-ended` end a payment request.
          enum:
            - placed
            - payment-attempt
            - paid
            - part-paid
            - payment-resolution
            - cancelled
            - expired
            - payment-failed
            - payment-expired
            - payment-cancelled
            - payment-refused
            - payment-attempt-ended
            - difference-accepted
            - payments-released
            - refund-requested
            - refunded
            - refund-failed
            - disputed
            - dispute-won
            - dispute-lost
            - inquiry
            - payment-processing
            - refund-pending
            - returned
            - authorized
            - capture-requested
            - capture-failed
            - release-requested
            - authorization-ended
            - overdue
            - extended
            - allocation-reversed
            - payment-corrected
            - payments-merged
            - written-off
            - reversal-assigned
        at: {type: string, format: date-time}
        door:
          $ref: "#/components/schemas/Door"
        outcome:
          type: string
          enum: [APPLIED, REPLAYED, DUPLICATE_DELIVERY, ALREADY_PAID, REFUSED, UNAPPLIED, DISMISSED, REFUNDED]
        stoppedBy:
          type: string
          enum: [api, message, domain]
          description: the layer that stopped the attempt; missing if none did
        reason: {type: string, description: "a code, often that of a problem"}
        provider: {type: string}
        providerRef: {type: string, description: "the payment's, or that of the refund or dispute"}
        amountMinor: {type: integer, format: int64, description: "below 0 if less than was due was accepted or captured"}
        currency:
          $ref: "#/components/schemas/Currency"
        deliveryId: {type: string, description: the id of the message that carried it}
    OrderOfAnyTenant:
      allOf:
        - $ref: "#/components/schemas/Order"
      type: object
      required: [tenant]
      properties:
        tenant: {type: string}
    MarkOrderPaid:
      type: object
      additionalProperties: false
      required: [provider, providerRef, amountMinor, currency, reason]
      properties:
        provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        providerRef:
          $ref: "#/components/schemas/Text"
          maxLength: 255
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log and the order's history}
        acceptDifference: {type: boolean, description: the order is paid though another amount is due}
        partPayment: {type: boolean, description: "a smaller amount is applied, and the rest stays due; not with `acceptDifference`"}
        valueDate: {type: [string, "null"], format: date, description: "the day on which the money arrived, for the journal; not in the future"}
    RecordPayment:
      type: object
      additionalProperties: false
      required: [provider, providerRef, amountMinor, currency, reason]
      properties:
        provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        providerRef:
          $ref: "#/components/schemas/Text"
          maxLength: 255
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
        valueDate: {type: [string, "null"], format: date, description: "the day on which the money moved, for the journal; not in the future"}
    WriteOffOrder:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
        uncollectable: {type: boolean, description: "an open order ends as `CANCELLED`, and not as `PAID`; required if nothing of it is paid"}
    OrderMarkedPaid:
      type: object
      required: [alreadyPaid, order]
      properties:
        alreadyPaid: {type: boolean}
        order:
          $ref: "#/components/schemas/OrderOfAnyTenant"
    PaidOrder:
      type: object
      required: [alreadyPaid, order]
      properties:
        alreadyPaid: {type: boolean}
        order:
          $ref: "#/components/schemas/Order"
    KeptPayment:
      type: object
      required: [id, status, provider, providerRef, amountMinor, currency, reason, claimedOrderId, orderId, door, recordedAt, resolution]
      properties:
        id: {type: string, format: uuid}
        status:
          $ref: "#/components/schemas/PaymentStatus"
        provider: {type: string}
        providerRef: {type: [string, "null"]}
        bookedRef:
          type: [string, "null"]
          description: null unless an earlier payment has its `providerRef`; its order, refunds and reports then show this reference
        amountMinor:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/Money"
        currency:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/Currency"
        reason:
          type: [string, "null"]
          description: why it could not be applied when it arrived; a problem code, `unreadable-data`, `split`, `split-remainder`, `allocation-reversed`, `not-captured`, `message-discarded`, or `order-cancelled` or `order-expired` for a part that was released
        claimedOrderId:
          type: [string, "null"]
          description: the order that the sender named
        orderId:
          type: [string, "null"]
          description: the order that it paid
        door:
          $ref: "#/components/schemas/Door"
        recordedAt: {type: string, format: date-time}
        resolution:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/Resolution"
        splitFrom: {type: string, format: uuid, description: "the payment that was split; missing unless this is one of its shares"}
        formerOrderId: {type: string, format: uuid, description: "the order that it has left; missing if there is none"}
    DeadLetter:
      type: object
      required: [id, messageId, brokersId, queue, sentAt, expiredAt, failure, orderId, type, correlationId, priority, persistent, text,
        textLength]
      properties:
        id: {type: string, description: changes each time the message becomes a dead letter}
        messageId:
          type: string
          description: the message id; for a message without a usable id, a substitute name
        brokersId:
          type: [string, "null"]
          description: "`JMSMessageID`; null if the sender set none"
        queue: {type: string, description: the queue or topic where it failed and to which it is sent again}
        recipient:
          type: [string, "null"]
          description: for an event or a reply, the subscription or reply queue that gave it up; otherwise null
        sentAt: {type: string, format: date-time}
        expiredAt:
          type: [string, "null"]
          format: date-time
          description: when it expired; null if it failed for another reason
        failure:
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/DeadLetterFailure"
        orderId:
          type: [string, "null"]
          description: the order that `text` names in its `data`; null if it names none
        type: {type: [string, "null"], description: "`JMSType`"}
        correlationId: {type: [string, "null"]}
        priority: {type: integer}
        persistent: {type: boolean}
        text:
          type: [string, "null"]
          description: in the list, only the first 1,024 characters; null if the message is not text
        textLength: {type: integer, description: length of the whole text in characters}
    ResolutionAction:
      type: string
      enum: [apply, refund, dismiss, split]
      description: >-
        `apply` pays an order with it. `refund` records that the money was sent back; send it back at the provider. `dismiss` closes a payment
        that has no money of its own; it must have unreadable data or a `bookedRef`, or be a claim that no provider has confirmed.
        `split` applies its `shares` to several orders.
    ResolvePayment:
      type: object
      additionalProperties: false
      required: [action, note]
      properties:
        action:
          $ref: "#/components/schemas/ResolutionAction"
        note: {type: string, minLength: 1, maxLength: 1024}
        orderId:
          type: string
          minLength: 1
          maxLength: 255
          description: required with `apply`, not allowed otherwise; an order of any tenant
        acceptDifference: {type: boolean, description: "with `apply`: the order is paid though the amount is another one"}
        partPayment: {type: boolean, description: "with `apply`: a smaller amount is applied, and the rest stays due; not with `acceptDifference`"}
        providerRef:
          type: string
          minLength: 1
          maxLength: 255
          description: required with `amountMinor` and `currency` to apply a payment with unreadable data
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        shares:
          type: array
          minItems: 1
          maxItems: 100
          description: required with `split`, not allowed otherwise; each order once, and together at most the payment
          items:
            $ref: "#/components/schemas/PaymentShare"
        provider: {type: [string, "null"], pattern: "^[a-z0-9-]{1,32}$", description: "with `refund`: who has sent the money; by default the payment's provider"}
        refundRef: {type: [string, "null"], minLength: 1, maxLength: 255, description: "with `refund`: that provider's id of the refund; required with `amountMinor`, which is otherwise all that is left"}
        valueDate: {type: [string, "null"], format: date, description: "with `refund`: the day on which the money moved; not in the future"}
        acceptOverrefund: {type: boolean, description: "with `refund`: more has gone back than was left of the payment"}
    PaymentShare:
      type: object
      additionalProperties: false
      required: [orderId, amountMinor]
      properties:
        orderId: {type: string, minLength: 1, maxLength: 255}
        amountMinor:
          $ref: "#/components/schemas/Money"
        acceptDifference: {type: boolean, description: the order is paid though another amount is due}
        partPayment: {type: boolean, description: "a smaller amount is applied, and the rest stays due; not with `acceptDifference`"}
    MovePayment:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        orderId: {type: string, minLength: 1, maxLength: 255, description: "the order that gets the payment; without it, the payment becomes unapplied"}
        acceptDifference: {type: boolean, description: the order is paid though another amount is due}
        partPayment: {type: boolean, description: "a smaller amount is applied, and the rest stays due; not with `acceptDifference`"}
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log and the order's history}
    MergePayments:
      type: object
      additionalProperties: false
      required: [paymentId, reason]
      properties:
        paymentId: {type: string, format: uuid, description: the other payment}
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log and the order's history}
    AssignReversal:
      type: object
      additionalProperties: false
      required: [shares, reason]
      properties:
        shares:
          type: array
          minItems: 1
          maxItems: 500
          description: each part once, and together the whole refund or dispute
          items:
            $ref: "#/components/schemas/ReversalShare"
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log and the order's history}
    ReversalShare:
      type: object
      required: [paymentId, amountMinor]
      properties:
        paymentId: {type: string, format: uuid, description: a part of the receipt}
        amountMinor:
          $ref: "#/components/schemas/Money"
    CorrectionResult:
      type: object
      required: [alreadyCorrected]
      properties:
        alreadyCorrected: {type: boolean, description: "the books were so before, and nothing was changed"}
    Receipt:
      type: object
      required: [id, provider, providerRef, currency, complete, amountMinor, unallocatedMinor, unassignedMinor, parts, reversals]
      properties:
        id: {type: string, format: uuid, description: the id of its first payment}
        provider: {type: string}
        providerRef: {type: string}
        currency:
          $ref: "#/components/schemas/Currency"
        complete: {type: boolean, description: "false if parts outside the caller's tenant are left out, also of the sums"}
        amountMinor: {type: integer, format: int64, description: the sum of the parts in its currency}
        unallocatedMinor: {type: integer, format: int64, description: the unapplied money that has not gone back}
        unassignedMinor: {type: integer, format: int64, description: the refunded or disputed money that an operator must assign to parts}
        parts:
          type: array
          items:
            $ref: "#/components/schemas/ReceiptPart"
        reversals:
          type: array
          items:
            $ref: "#/components/schemas/ReceiptReversal"
    ReceiptPart:
      type: object
      required: [paymentId, orderId, amountMinor, currency, reversedMinor, refundableMinor, claim]
      properties:
        paymentId: {type: string, format: uuid}
        orderId: {type: [string, "null"], description: the order that it pays}
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
        reversedMinor: {type: integer, format: int64, description: what is refunded or disputed of it}
        refundableMinor: {type: integer, format: int64, description: the most that can be refunded of it now}
        claim:
          type: [string, "null"]
          description: "if a shop or an operator recorded it: `OPEN` until its provider reports it, `HELD` while it is only authorized, then `CONFIRMED`, or `MERGED` if the report had other data"
    ReceiptReversal:
      type: object
      required: [id, type, state, reference, refundId, amountMinor, currency, unassignedMinor, shares]
      properties:
        id: {type: string, format: uuid}
        type: {type: string, enum: [refund, dispute]}
        state: {type: string, enum: [DONE, FAILED, OPEN, WON, LOST]}
        reference: {type: string, description: the provider's id of the refund or dispute}
        refundId: {type: [string, "null"], description: the refund that was requested or recorded here}
        amountMinor: {type: integer, format: int64}
        currency:
          $ref: "#/components/schemas/Currency"
        unassignedMinor: {type: integer, format: int64}
        shares:
          type: array
          items:
            $ref: "#/components/schemas/ReversalShare"
    PaymentEvent:
      type: object
      required: [type]
      properties:
        type:
          type: string
          description: >-
            `payment.settled`, `payment.failed`, `payment.expired`, `payment.cancelled`, `payment.refunded`, `payment.refund-failed`, `payment.disputed`,
            `payment.dispute-won`, `payment.dispute-lost`, `payment.processing`, `payment.refund-pending`, `payment.inquiry`, `payment.authorized` or
            `payment.authorization-ended`; others are kept for an operator
        timestamp: {type: string, format: date-time}
        data:
          $ref: "#/components/schemas/PaymentEventData"
    RefundStatus:
      type: string
      enum: [PENDING, DONE, FAILED]
    AskRefund:
      type: object
      additionalProperties: false
      required: [amountMinor]
      properties:
        amountMinor: {type: integer, format: int64, minimum: 0, description: 0 only with `returnLines`}
        paymentId: {type: [string, "null"], format: uuid, description: "one of the order's `payments`; without it, as few as are needed"}
        reason: {type: [string, "null"], minLength: 1, maxLength: 1024}
        reference: {type: [string, "null"], minLength: 1, maxLength: 64, description: "your own name of the refund: the order has one with it, whatever the key. Required if the request has no idempotency key"}
        returnLines:
          type: [array, "null"]
          maxItems: 100
          description: the pieces that came back; they return to the stock once
          items:
            $ref: "#/components/schemas/ReturnLine"
    Refund:
      type: object
      required: [id, status, amountMinor, currency, reason, reference, returnLines, provider, providerRef, refundRef, failure,
        needsOperator, askedAt, endedAt]
      properties:
        id: {type: string, format: uuid}
        orderId: {type: string, format: uuid, description: absent in the refund of an unapplied payment}
        status:
          $ref: "#/components/schemas/RefundStatus"
        amountMinor: {type: integer, format: int64, minimum: 0, description: minor units of the currency}
        partOf: {type: [string, "null"], format: uuid, description: the first part of a refund that is split over several payments}
        parts:
          type: array
          description: "only in the response to a request that is split: one refund for each payment. Amount and status are then those of all together"
          items:
            $ref: "#/components/schemas/RefundPart"
        currency:
          $ref: "#/components/schemas/Currency"
        reason: {type: [string, "null"]}
        reference: {type: [string, "null"]}
        returnLines:
          type: array
          items:
            $ref: "#/components/schemas/ReturnLine"
        provider: {type: string}
        providerRef: {type: string, description: the payment's}
        refundRef: {type: [string, "null"], description: the provider's name of the refund}
        failure: {type: [string, "null"], description: "null unless the refund failed; the provider's code, its HTTP status as in `http-400`, `provider`, `refund-too-high`, or `operator` if an operator marked it as failed"}
        needsOperator: {type: boolean, description: "the provider is not asked any more, and nobody knows what it did"}
        askedAt: {type: string, format: date-time}
        endedAt: {type: [string, "null"], format: date-time}
    RefundPart:
      type: object
      description: has the other fields of a refund too
      required: [id, amountMinor, provider, providerRef]
      properties:
        id: {type: string, format: uuid}
        amountMinor: {type: integer, format: int64}
        provider: {type: string}
        providerRef: {type: string}
    Refunds:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Refund"
    RefundOfAnyTenant:
      allOf:
        - $ref: "#/components/schemas/Refund"
      type: object
      required: [askedBy, endedBy, note]
      properties:
        sentBy: {type: string, description: "the provider that sends the money; `provider`, unless an operator has named another"}
        askedBy: {type: [string, "null"], description: the operator who asked for it}
        endedBy: {type: [string, "null"], description: the operator who said how it ended}
        note: {type: [string, "null"], description: "that operator's reason"}
    RefundsOfAllTenants:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RefundOfAnyTenant"
    EndRefund:
      type: object
      additionalProperties: false
      required: [outcome, note]
      properties:
        outcome: {type: string, enum: [done, failed, taken-back]}
        provider: {type: [string, "null"], pattern: "^[a-z0-9-]{1,32}$", description: "with `done`: who has sent the money"}
        valueDate: {type: [string, "null"], format: date, description: "with `done`: the day on which the money moved; not in the future"}
        acceptOverrefund: {type: boolean, description: "with `done`: more has gone back than was left of the payment"}
        refundRef: {type: [string, "null"], minLength: 1, maxLength: 255, description: the provider's name of the refund}
        note: {type: string, minLength: 1, maxLength: 1024}
    PaymentAttempts:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PaymentAttempt"
    PaymentAttempt:
      type: object
      required: [provider, attempt, begunAt, providerPaymentId, endedAt, endReason]
      properties:
        provider: {type: string}
        attempt: {type: integer, description: from 1}
        begunAt: {type: string, format: date-time}
        providerPaymentId: {type: [string, "null"], description: "the provider's, once it has opened the payment"}
        endedAt: {type: [string, "null"], format: date-time}
        endReason: {type: [string, "null"], description: for example `payment-failed`}
    EndedPaymentAttempt:
      type: object
      required: [ended]
      properties:
        ended: {type: boolean, description: false if no attempt was under way}
    ProviderEventPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProviderEvent"
    ProviderEvent:
      type: object
      required: [id, provider, deliveryId, reason, type, times, receivedAt, repeatedAt]
      properties:
        id: {type: string}
        provider: {type: string}
        deliveryId: {type: [string, "null"]}
        reason: {type: string, description: "`unknown-type`, `unreadable`, `unknown-subject`, `other-amount`, `other-account`, `refund-doubled`, `webhook-missed`, `discarded`, `wrong-signature` or `wrong-time`"}
        type: {type: [string, "null"]}
        times: {type: integer, description: how often it has come}
        receivedAt: {type: string, format: date-time, description: the first time}
        repeatedAt: {type: string, format: date-time, description: the last time}
        body: {type: [string, "null"], description: "only when one event is read, and if its signature was right"}
    EndPaymentAttempt:
      type: object
      additionalProperties: false
      required: [attempt, reason]
      properties:
        attempt: {type: integer, minimum: 1, description: its number in the list of attempts}
        reason: {type: string, minLength: 1, maxLength: 1024}
    OpenPayment:
      type: object
      additionalProperties: false
      required: [provider]
      properties:
        provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        returnUrl: {type: [string, "null"], format: uri, maxLength: 2048, description: "where the customer goes after paying; https, or http on loopback, with an ASCII host"}
        cancelUrl: {type: [string, "null"], format: uri, maxLength: 2048, description: "where the customer goes without having paid; https, or http on loopback, with an ASCII host"}
        locale: {type: [string, "null"], maxLength: 35, description: "the language of the provider's pages, for example `de-AT`"}
    OpenedPayment:
      type: object
      required: [providerPaymentId, paymentUrl]
      properties:
        providerPaymentId: {type: string}
        paymentUrl: {type: string, format: uri}
    ResolvedPayment:
      type: object
      required: [alreadyResolved, payment]
      properties:
        alreadyResolved: {type: boolean}
        payment:
          $ref: "#/components/schemas/KeptPayment"
    RedrivenDeadLetters:
      type: object
      required: [redriven, more]
      properties:
        redriven: {type: integer}
        more: {type: boolean, description: whether more dead letters are left}
    RedrivenDeadLetter:
      type: object
      required: [outcome, messageId]
      properties:
        outcome:
          type: string
          enum: [REDRIVEN, NOT_DEAD]
          description: >-
            `NOT_DEAD`: nothing was sent. The message was already sent again, is being sent by another request, or was removed at
            the broker
        messageId: {type: string}
    RetriedOutboxEvent:
      type: object
      required: [outcome, waitsFor]
      properties:
        outcome:
          type: string
          enum: [RETRIED, BEHIND_PARKED, BEING_SENT, ALREADY_SENT]
          description: >-
            `BEHIND_PARKED`: an earlier event of its stream is parked. `BEING_SENT`: a node is sending its stream. `ALREADY_SENT`:
            the broker has it. The last two change nothing
        waitsFor: {type: [string, "null"], description: "with `BEHIND_PARKED`, the parked event to retry first"}
    ParkedOutboxEvent:
      type: object
      required: [outcome]
      properties:
        outcome: {type: string, enum: [PARKED, ALREADY_PARKED, ALREADY_SENT]}
    SetFailFast:
      type: object
      additionalProperties: false
      required: [mode, reason]
      properties:
        mode:
          $ref: "#/components/schemas/FailFastMode"
        reason: {type: string, minLength: 1, maxLength: 255, description: for the audit log}
    ReleaseIdempotencyRecord:
      type: object
      additionalProperties: false
      required: [owner, reason]
      properties:
        owner: {type: string, minLength: 1, maxLength: 36, description: the run that the record names as owner; any other run is left alone}
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
    ReleasedIdempotencyRecord:
      type: object
      required: [outcome]
      properties:
        outcome: {type: string, enum: [RELEASED, NOT_HELD]}
    ExpireIdempotencyRecord:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
    ExpiredIdempotencyRecord:
      type: object
      required: [outcome]
      properties:
        outcome: {type: string, enum: [EXPIRED, ALREADY_EXPIRED]}
    RunningKey:
      type: object
      required: [tenant, key, hold, elapsedMs]
      properties:
        tenant: {type: string}
        key: {type: string}
        hold: {type: string, enum: [TRANSACTION, LEASED]}
        elapsedMs: {type: integer, format: int64}
    RunningKeys:
      type: object
      required: [node, items]
      properties:
        node: {type: string}
        items:
          type: array
          items:
            $ref: "#/components/schemas/RunningKey"
    RotateApiKey:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
        overlap:
          type: string
          format: duration
          description: >-
            how long the old key stays valid, plus up to 5 seconds: an ISO 8601 duration of whole seconds, up to 7 days, for example
            `PT1H`; default `PT0S`
    CallbackOutcome:
      type: object
      required: [outcome, reason]
      properties:
        outcome:
          type: string
          enum: [APPLIED, ALREADY_PAID, DUPLICATE_DELIVERY, UNAPPLIED, NOTED, IGNORED]
        reason:
          type: ["string", "null"]
          description: why the payment was not applied, or what differs from the recorded payment
        detail: {type: string, description: names the field that cannot be read}
    OptionalReason:
      type: object
      additionalProperties: false
      properties:
        reason: {type: [string, "null"], minLength: 1, maxLength: 1024, description: for the audit log}
    Reason:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 1024, description: for the audit log}
    PlaceOrderLine:
      type: object
      description: has either `sku`, or `name` and `unitPriceMinor`
      additionalProperties: false
      required: [quantity]
      properties:
        sku:
          $ref: "#/components/schemas/Text"
          maxLength: 64
        quantity: {type: integer, minimum: 1, maximum: 1000000}
        name:
          $ref: "#/components/schemas/Text"
          maxLength: 255
        unitPriceMinor: {type: integer, format: int64, minimum: 0, maximum: 1000000000000}
    ReturnLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku:
          $ref: "#/components/schemas/Text"
          maxLength: 64
        quantity: {type: integer, minimum: 1, maximum: 1000000}
    OrderLine:
      type: object
      required: [quantity, unitPriceMinor]
      properties:
        sku: {type: string, description: absent in a line without a product}
        name:
          type: string
          description: >-
            the product's name when the order was placed, its present name for a line from before 1.3.0, or the sku if it has no name. A line
            without a product has its own name. Missing only for a product in a replay from before 1.3.0
        quantity: {type: integer}
        returnedQuantity: {type: integer, description: units that came back with refunds; missing only in a replay from before 1.3.0}
        unitPriceMinor: {type: integer, format: int64, minimum: 0}
    PaymentEventData:
      type: object
      description: "`amountMinor` and `currency` are required unless the payment is processing, failed, expired or was cancelled; `orderId` unless money goes back."
      required: [providerRef]
      properties:
        orderId: {type: string, minLength: 1, maxLength: 255}
        providerRef: {type: string, minLength: 1, maxLength: 255, description: the payment's}
        paymentId: {type: string, description: "the `id` of the page on which it was paid, which then needs no lookup; a hold is captured by it"}
        captureBefore: {type: string, format: date-time, description: "with `payment.authorized`: when the hold lapses"}
        refundRef: {type: string, minLength: 1, maxLength: 255, description: required with `payment.refunded` and `payment.refund-failed`}
        refundId: {type: string, format: uuid, description: "our id of the refund, if the provider was asked for it"}
        disputeRef: {type: string, minLength: 1, maxLength: 255, description: required if the payment is disputed}
        reason: {type: string, description: "a code of up to 64 ASCII characters: why a payment or refund failed, or a payment is disputed; `cancelled` for a hold that has not lapsed"}
        dueBy: {type: string, format: date-time, description: when the evidence for a dispute is due}
        amountMinor:
          $ref: "#/components/schemas/Money"
        currency:
          $ref: "#/components/schemas/Currency"
    Resolution:
      type: object
      required: [action, by, at, note]
      properties:
        action:
          $ref: "#/components/schemas/ResolutionAction"
        by: {type: string, description: "the operator's client, or `payment provider` and its name"}
        at: {type: string, format: date-time}
        note: {type: string}
        settledAs:
          type: string
          format: uuid
          description: "the payment that replaced it: its own data was unreadable, or the order had another provider's payment with the same reference"
    DeadLetterFailure:
      type: object
      required: [reason, deliveryCount, failedAt]
      properties:
        reason: {type: string}
        deliveryCount: {type: integer, description: number of deliveries up to the last failure}
        failedAt: {type: string, format: date-time}
    ReceivedPayment:
      allOf:
        - $ref: "#/components/schemas/KeptPayment"
      type: object
      required: [rawEvent]
      properties:
        rawEvent:
          type: [string, "null"]
          description: the event as received; null if none was stored
    HistoryEntryOfAnyTenant:
      allOf:
        - $ref: "#/components/schemas/HistoryEntry"
      type: object
      properties:
        actor: {type: string, description: the operator who decided}
        note: {type: string, description: the operator's reason}
    OutboxEventDetails:
      allOf:
        - $ref: "#/components/schemas/OutboxEvent"
      type: object
      required: [waitsFor, payloadBytes, payloadSha256]
      properties:
        waitsFor:
          type: [string, "null"]
          description: the first parked event that it waits for
        payloadBytes: {type: integer, description: length of the body in UTF-8}
        payloadSha256: {type: string, description: hash of the body}
    RotatedApiKey:
      allOf:
        - $ref: "#/components/schemas/NewApiKey"
      type: object
      required: [replaces]
      properties:
        replaces:
          $ref: "#/components/schemas/ApiKey"
    OrderPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Order"
    HistoryPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/HistoryEntry"
    PaymentPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/KeptPayment"
    OrderOfAnyTenantPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OrderOfAnyTenant"
    HistoryOfAnyTenantPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/HistoryEntryOfAnyTenant"
    DeadLetterPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/DeadLetter"
    OutboxEventPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OutboxEvent"
    InboxEntryPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/InboxEntry"
    MessageFailurePage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MessageFailure"
    AuditEntryPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditEntry"
    IdempotencyRecordPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/IdempotencyRecord"
    ApiKeyPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ApiKey"
    Door:
      type: string
      enum: [API, CALLBACK, QUEUE, OPERATOR]
      description: how a payment arrived
    # Its properties become those of the schema Problem when the document is served.
    ProblemExtensions:
      type: object
      properties:
        shortages:
          type: array
          description: with `insufficient-inventory` for an order, each line that cannot be served
          items:
            $ref: "#/components/schemas/Shortage"
        unknownSkus:
          type: array
          description: with `unknown-sku`, the skus that cannot be ordered
          items: {type: string}
    EndpointTestEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [endpoint.test]}
        data:
          $ref: "#/components/schemas/EndpointTestData"
    EndpointTestData:
      type: object
      required: [endpointId]
      properties:
        endpointId: {type: string, format: uuid}
    # Shared with asyncapi.yaml: the schemas from here to the end are served in both documents, so they refer only to each other.
    OrderStatus:
      type: string
      enum: [INVENTORY_RESERVED, PAID, CANCELLED, EXPIRED]
    Currency:
      type: string
      pattern: "^[A-Z]{3}$"
      examples: [EUR]
      description: >-
        ISO 4217 code of a currency with minor units, for example `EUR`. Withdrawn currencies are accepted; `XXX`, `XTS`, metals and units of
        account are not.
    Money:
      type: integer
      format: int64
      minimum: 1
      description: minor units of the currency
    PaymentAuthorization:
      type: object
      required: [status, amountMinor, captureBefore, provider, providerRef, captureMinor, reason]
      properties:
        status: {type: string, enum: [HELD, CAPTURING, CAPTURED, RELEASING, RELEASED, LAPSED]}
        amountMinor:
          $ref: "#/components/schemas/Money"
        captureBefore: {type: [string, "null"], format: date-time, description: when the hold lapses; null if the provider has not said}
        provider: {type: string}
        providerRef: {type: string}
        captureMinor: {type: [integer, "null"], format: int64, description: "what is being captured, or was"}
        reason: {type: [string, "null"], description: "a code: why the last capture failed, or why the hold is released or has ended, such as `cancelled`, `expired`, `order-ended` or `amount-mismatch`"}
    Shortage:
      type: object
      required: [sku, requested, available]
      properties:
        sku: {type: string}
        requested: {type: integer, format: int64, description: the units that were ordered}
        available: {type: integer, format: int64, description: the units that can be ordered}
    Event:
      type: object
      description: the fields of data that are not required are missing only in events that an earlier release wrote, or where said
      required: [id, timestamp, sequence]
      properties:
        id: {type: string, format: uuid, description: "the same if it arrives twice, or if its fact is booked again after a restore"}
        timestamp: {type: string, format: date-time}
        sequence: {type: integer, minimum: 1}
    OrderData:
      type: object
      required: [orderId, status, totalMinor, currency]
      properties:
        orderId: {type: string, format: uuid}
        status:
          $ref: "#/components/schemas/OrderStatus"
        totalMinor: {type: integer, format: int64, minimum: 0}
        currency:
          $ref: "#/components/schemas/Currency"
        tenant: {type: string, minLength: 1, maxLength: 64}
        reference: {type: string, description: missing if the order has none}
        writtenOffMinor: {type: integer, format: int64, description: only if the order has ended as uncollectable}
    PaidOrderData:
      allOf:
        - $ref: "#/components/schemas/OrderData"
      type: object
      properties:
        paidMinor: {type: integer, format: int64, minimum: 0}
        refundedMinor: {type: integer, format: int64, minimum: 0}
        disputedMinor: {type: integer, format: int64, minimum: 0}
    ReturnedMoneyData:
      allOf:
        - $ref: "#/components/schemas/PaidOrderData"
      type: object
      required: [refundedMinor, disputedMinor]
      properties:
        amountMinor: {type: integer, format: int64, minimum: 0}
        provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
        providerRef: {type: string, minLength: 1, maxLength: 255}
        reason: {type: [string, "null"]}
    RefundData:
      allOf:
        - $ref: "#/components/schemas/ReturnedMoneyData"
      type: object
      properties:
        refundId: {type: [string, "null"], description: null unless it was requested here}
        refundRef: {type: [string, "null"]}
    DisputeData:
      allOf:
        - $ref: "#/components/schemas/ReturnedMoneyData"
      type: object
      properties:
        disputeRef: {type: string, minLength: 1, maxLength: 255}
    AuthorizationData:
      allOf:
        - $ref: "#/components/schemas/OrderData"
      type: object
      required: [authorization]
      properties:
        authorization:
          $ref: "#/components/schemas/PaymentAuthorization"
    FailedCaptureData:
      allOf:
        - $ref: "#/components/schemas/AuthorizationData"
      type: object
      required: [attempt, amountMinor, reason]
      properties:
        attempt: {type: integer, minimum: 1, description: counts the failed captures of this hold}
        amountMinor: {type: integer, format: int64, minimum: 0}
        reason: {type: string, minLength: 1, maxLength: 64}
    OverdueData:
      allOf:
        - $ref: "#/components/schemas/OrderData"
      type: object
      required: [dueAt, paidMinor, dueMinor]
      properties:
        dueAt: {type: string, format: date-time}
        paidMinor: {type: integer, format: int64, minimum: 0}
        dueMinor: {type: integer, format: int64, minimum: 0}
    OrderPlacedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.placed]}
        data:
          $ref: "#/components/schemas/OrderData"
    OrderPaidEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.paid]}
        data:
          $ref: "#/components/schemas/PaidOrderData"
    OrderCancelledEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.cancelled]}
        data:
          $ref: "#/components/schemas/OrderData"
    OrderExpiredEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.expired]}
        data:
          $ref: "#/components/schemas/OrderData"
    OrderRefundedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.refunded]}
        data:
          $ref: "#/components/schemas/RefundData"
    OrderRefundFailedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.refund-failed]}
        data:
          $ref: "#/components/schemas/RefundData"
    OrderDisputedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.disputed]}
        data:
          $ref: "#/components/schemas/DisputeData"
    OrderDisputeWonEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.dispute-won]}
        data:
          $ref: "#/components/schemas/DisputeData"
    OrderDisputeLostEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.dispute-lost]}
        data:
          $ref: "#/components/schemas/DisputeData"
    OrderAuthorizedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.authorized]}
        data:
          $ref: "#/components/schemas/AuthorizationData"
    OrderAuthorizationEndedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.authorization-ended]}
        data:
          $ref: "#/components/schemas/AuthorizationData"
    OrderCaptureFailedEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.capture-failed]}
        data:
          $ref: "#/components/schemas/FailedCaptureData"
    OrderOverdueEvent:
      allOf:
        - $ref: "#/components/schemas/Event"
      type: object
      required: [type, data]
      properties:
        type: {type: string, enum: [order.overdue]}
        data:
          $ref: "#/components/schemas/OverdueData"
