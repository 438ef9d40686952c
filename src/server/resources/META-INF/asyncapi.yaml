asyncapi: 3.0.0
info:
  title: Justonce messages
  version: "1"
  description: JSON in text messages, or as bytes in UTF-8 or a declared encoding. Amounts are integers in minor units. Replies and events may get more fields.
  license: {name: Apache-2.0}
defaultContentType: application/json
channels:
  paymentResults:
    address: "${payment-results}"
    description: A queue. What cannot be used becomes a dead letter with its reason.
    messages:
      PaymentSettled: {$ref: "#/components/messages/PaymentSettled"}
      PaymentChanged: {$ref: "#/components/messages/PaymentChanged"}
      RefundChanged: {$ref: "#/components/messages/RefundChanged"}
      DisputeChanged: {$ref: "#/components/messages/DisputeChanged"}
      AuthorizationChanged: {$ref: "#/components/messages/AuthorizationChanged"}
  orders:
    address: "${orders}"
    description: A queue. A partner may have an address of its own that leads here.
    messages:
      PlaceOrder: {$ref: "#/components/messages/PlaceOrder"}
      CaptureOrder: {$ref: "#/components/messages/CaptureOrder"}
      ExtendOrder: {$ref: "#/components/messages/ExtendOrder"}
      CancelOrder: {$ref: "#/components/messages/CancelOrder"}
  stockMovements:
    address: "${stock-movements}"
    description: A queue.
    messages:
      MoveStock: {$ref: "#/components/messages/MoveStock"}
  replies:
    address: null
    description: The queue in JMSReplyTo. A repeated request gets its reply again.
    messages:
      OrderReply: {$ref: "#/components/messages/OrderReply"}
      MovementReply: {$ref: "#/components/messages/MovementReply"}
      PaymentReply: {$ref: "#/components/messages/PaymentReply"}
      Problem: {$ref: "#/components/messages/Problem"}
  orderEvents:
    address: "${topic}"
    description: A topic. Each event arrives at least once; the first arrivals of an order are in sequence.
    messages:
      OrderPlaced: {$ref: "#/components/messages/OrderPlaced"}
      OrderPaid: {$ref: "#/components/messages/OrderPaid"}
      OrderCancelled: {$ref: "#/components/messages/OrderCancelled"}
      OrderExpired: {$ref: "#/components/messages/OrderExpired"}
      OrderRefunded: {$ref: "#/components/messages/OrderRefunded"}
      OrderRefundFailed: {$ref: "#/components/messages/OrderRefundFailed"}
      OrderDisputed: {$ref: "#/components/messages/OrderDisputed"}
      OrderDisputeWon: {$ref: "#/components/messages/OrderDisputeWon"}
      OrderDisputeLost: {$ref: "#/components/messages/OrderDisputeLost"}
      OrderAuthorized: {$ref: "#/components/messages/OrderAuthorized"}
      OrderAuthorizationEnded: {$ref: "#/components/messages/OrderAuthorizationEnded"}
      OrderCaptureFailed: {$ref: "#/components/messages/OrderCaptureFailed"}
      OrderOverdue: {$ref: "#/components/messages/OrderOverdue"}
operations:
  receivePaymentResult:
    action: receive
    summary: Apply what a payment provider reports
    channel: {$ref: "#/channels/paymentResults"}
    reply:
      address: {location: "$message.header#/JMSReplyTo"}
      channel: {$ref: "#/channels/replies"}
      messages:
        - $ref: "#/channels/replies/messages/PaymentReply"
        - $ref: "#/channels/replies/messages/Problem"
  receiveOrder:
    action: receive
    summary: Place, capture, extend or cancel an order
    channel: {$ref: "#/channels/orders"}
    reply:
      address: {location: "$message.header#/JMSReplyTo"}
      channel: {$ref: "#/channels/replies"}
      messages:
        - $ref: "#/channels/replies/messages/OrderReply"
        - $ref: "#/channels/replies/messages/Problem"
  receiveStockMovement:
    action: receive
    summary: Change the stock
    channel: {$ref: "#/channels/stockMovements"}
    reply:
      address: {location: "$message.header#/JMSReplyTo"}
      channel: {$ref: "#/channels/replies"}
      messages:
        - $ref: "#/channels/replies/messages/MovementReply"
        - $ref: "#/channels/replies/messages/Problem"
  sendOrderEvent:
    action: send
    summary: Publish what has happened to an order
    channel: {$ref: "#/channels/orderEvents"}
components:
  messages:
    PaymentSettled:
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        allOf: [{$ref: "#/components/schemas/ProviderEvent"}]
        properties:
          type: {enum: [payment.settled]}
          data: {$ref: "#/components/schemas/SettledPayment"}
    PaymentChanged:
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        allOf: [{$ref: "#/components/schemas/ProviderEvent"}]
        properties:
          type: {enum: [payment.processing, payment.failed, payment.expired, payment.cancelled]}
          data: {$ref: "#/components/schemas/OpenedPayment"}
    RefundChanged:
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        allOf: [{$ref: "#/components/schemas/ProviderEvent"}]
        properties:
          type: {enum: [payment.refund-pending, payment.refunded, payment.refund-failed]}
          data: {$ref: "#/components/schemas/ReportedRefund"}
    DisputeChanged:
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        allOf: [{$ref: "#/components/schemas/ProviderEvent"}]
        properties:
          type: {enum: [payment.inquiry, payment.disputed, payment.dispute-won, payment.dispute-lost]}
          data: {$ref: "#/components/schemas/ReportedDispute"}
    AuthorizationChanged:
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        allOf: [{$ref: "#/components/schemas/ProviderEvent"}]
        properties:
          type: {enum: [payment.authorized, payment.authorization-ended]}
          data: {$ref: "#/components/schemas/ReportedHold"}
    CaptureOrder:
      summary: As POST /orders/{id}/capture
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        type: object
        additionalProperties: false
        required: [type, tenant, orderId]
        properties:
          type: {enum: [capture]}
          tenant: {$ref: "#/components/schemas/Name"}
          orderId: {type: string}
          amountMinor: {type: integer, format: int64, minimum: 1, description: all by default}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    ExtendOrder:
      summary: As POST /orders/{id}/extension
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        type: object
        additionalProperties: false
        required: [type, tenant, orderId]
        properties:
          type: {enum: [extension]}
          tenant: {$ref: "#/components/schemas/Name"}
          orderId: {type: string}
          dueAt: {$ref: "#/components/schemas/Time"}
          expiresAt: {$ref: "#/components/schemas/Time"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    CancelOrder:
      summary: As POST /orders/{id}/cancellation
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload:
        type: object
        additionalProperties: false
        required: [type, tenant, orderId]
        properties:
          type: {enum: [cancellation]}
          tenant: {$ref: "#/components/schemas/Name"}
          orderId: {type: string}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    PlaceOrder:
      summary: The body of POST /orders, with tenant and reference
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload: {$ref: "#/components/schemas/PlaceOrder"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    MoveStock:
      summary: Counts once for each product and reference
      headers: {$ref: "#/components/schemas/RequestHeaders"}
      payload: {$ref: "#/components/schemas/MoveStock"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    OrderReply:
      summary: Status 201 for a new order, 202 for a new capture, else 200
      headers: {$ref: "#/components/schemas/ReplyHeaders"}
      payload: {$ref: "#/components/schemas/OrderReply"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    MovementReply:
      summary: Status 201, or 200 if the reference was counted before
      headers: {$ref: "#/components/schemas/ReplyHeaders"}
      payload: {$ref: "#/components/schemas/MovementReply"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    PaymentReply:
      summary: Status 200, as the response to a webhook
      headers: {$ref: "#/components/schemas/ReplyHeaders"}
      payload:
        type: object
        required: [outcome, reason]
        properties:
          outcome: {enum: [APPLIED, ALREADY_PAID, DUPLICATE_DELIVERY, UNAPPLIED, NOTED, IGNORED]}
          reason: {type: [string, "null"]}
          detail: {type: string}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    Problem:
      summary: Status 4xx, as RFC 9457 has it
      headers: {$ref: "#/components/schemas/ReplyHeaders"}
      payload: {$ref: "#/components/schemas/Problem"}
      correlationId: {location: "$message.header#/JMSCorrelationID"}
    OrderPlaced:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderPlacedEvent"}
    OrderPaid:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderPaidEvent"}
    OrderCancelled:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderCancelledEvent"}
    OrderExpired:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderExpiredEvent"}
    OrderRefunded:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderRefundedEvent"}
    OrderRefundFailed:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderRefundFailedEvent"}
    OrderDisputed:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderDisputedEvent"}
    OrderDisputeWon:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderDisputeWonEvent"}
    OrderDisputeLost:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderDisputeLostEvent"}
    OrderAuthorized:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderAuthorizedEvent"}
    OrderAuthorizationEnded:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderAuthorizationEndedEvent"}
    OrderCaptureFailed:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderCaptureFailedEvent"}
    OrderOverdue:
      headers: {$ref: "#/components/schemas/EventHeaders"}
      payload: {$ref: "openapi.yaml#/components/schemas/OrderOverdueEvent"}
  schemas:
    Amount: {type: integer, format: int64, minimum: 0}
    Time: {type: string, format: date-time}
    Name: {type: string, minLength: 1, maxLength: 64}
    Reference: {type: string, minLength: 1, maxLength: 255}
    Provider: {type: string, pattern: "^[a-z0-9-]{1,32}$"}
    RequestHeaders:
      type: object
      properties:
        messageId: {type: string, maxLength: 255, description: "the same on every retry; without it AMQP's message-id, or JMSMessageID"}
        JMSReplyTo: {type: string}
        JMSCorrelationID: {type: string, description: or bytes}
        correlateBy: {enum: [JMSMessageID, messageId], description: the id that the reply carries as its JMSCorrelationID; any other value is rejected}
        charset: {type: string, description: of a bytes message that is not in UTF-8}
        traceparent: {type: string}
    ReplyHeaders:
      type: object
      required: [status, messageId]
      properties:
        status: {type: integer, description: of HTTP}
        JMSCorrelationID: {type: string, description: "as correlateBy says, else that of the request, else its JMSMessageID or, if the server is set to that, its messageId"}
        messageId: {type: string, description: the request's message id}
        justonceRepeated: {type: boolean, description: present if the request was repeated}
        traceparent: {type: string}
    EventHeaders:
      type: object
      required: [id, messageId, JMSXGroupID, type]
      properties:
        id: {type: string}
        messageId: {type: string, description: the same as id}
        JMSXGroupID: {type: string, description: the order's id}
        type: {type: string}
        tenant: {type: string}
        traceparent: {type: string}
    ProviderEvent:
      type: object
      required: [type, data]
      properties:
        timestamp: {$ref: "#/components/schemas/Time"}
    OpenedPayment:
      type: object
      required: [provider, orderId, providerRef]
      properties:
        provider: {$ref: "#/components/schemas/Provider"}
        orderId: {type: string}
        providerRef: {$ref: "#/components/schemas/Reference"}
        reason: {$ref: "#/components/schemas/Name"}
    ReportedMoney:
      type: object
      required: [provider, providerRef, amountMinor, currency]
      properties:
        provider: {$ref: "#/components/schemas/Provider"}
        orderId: {type: string}
        providerRef: {$ref: "#/components/schemas/Reference"}
        amountMinor: {type: integer, format: int64, minimum: 1}
        currency: {$ref: "openapi.yaml#/components/schemas/Currency"}
    SettledPayment:
      allOf: [{$ref: "#/components/schemas/ReportedMoney"}]
      required: [orderId]
    ReportedHold:
      allOf: [{$ref: "#/components/schemas/SettledPayment"}]
      properties:
        paymentId: {$ref: "#/components/schemas/Reference"}
        captureBefore: {$ref: "#/components/schemas/Time"}
        reason: {type: string, description: cancelled for a hold that has not lapsed}
    ReportedRefund:
      allOf: [{$ref: "#/components/schemas/ReportedMoney"}]
      required: [refundRef]
      properties:
        refundRef: {$ref: "#/components/schemas/Reference"}
        refundId: {$ref: "#/components/schemas/Reference"}
        reason: {$ref: "#/components/schemas/Name"}
    ReportedDispute:
      allOf: [{$ref: "#/components/schemas/ReportedMoney"}]
      required: [disputeRef]
      properties:
        disputeRef: {$ref: "#/components/schemas/Reference"}
        dueBy: {$ref: "#/components/schemas/Time"}
        reason: {$ref: "#/components/schemas/Name"}
    Adjustments:
      type: array
      maxItems: 20
      items:
        type: object
        required: [label, amountMinor]
        properties:
          label: {type: string}
          amountMinor: {type: integer, format: int64}
    Metadata: {type: object, maxProperties: 20, additionalProperties: {type: string, maxLength: 500}}
    PlaceOrder:
      type: object
      additionalProperties: false
      required: [tenant, reference, currency, lines]
      properties:
        tenant: {$ref: "#/components/schemas/Name"}
        reference: {$ref: "#/components/schemas/Name"}
        currency: {$ref: "openapi.yaml#/components/schemas/Currency"}
        lines:
          type: array
          minItems: 1
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [quantity]
            oneOf: [{required: [sku]}, {required: [name]}]
            dependencies: {name: [unitPriceMinor], unitPriceMinor: [name]}
            properties:
              sku: {$ref: "#/components/schemas/Name"}
              name: {type: string, minLength: 1, maxLength: 255, description: of a line without a product}
              unitPriceMinor: {$ref: "#/components/schemas/Amount"}
              quantity: {type: integer, minimum: 1, maximum: 1000000}
        adjustments: {$ref: "#/components/schemas/Adjustments"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        expiresAt: {$ref: "#/components/schemas/Time"}
        partialPayments: {type: boolean}
        capture: {type: string, enum: [automatic, manual]}
        dueAt: {$ref: "#/components/schemas/Time"}
    MoveStock:
      type: object
      additionalProperties: false
      required: [sku, quantity, reference]
      properties:
        sku: {$ref: "#/components/schemas/Name"}
        quantity: {type: integer, format: int64, description: below 0 for units that went}
        reference: {type: string, minLength: 1}
        reason: {type: string}
    OrderReply:
      type: object
      description: the order as /openapi describes it
      required: [id, status, reference, currency, totalMinor, lines, createdAt, expiresAt]
      properties:
        id: {type: string, format: uuid}
        status: {$ref: "openapi.yaml#/components/schemas/OrderStatus"}
        reference: {type: [string, "null"], description: null only for an order that was placed by HTTP without one}
        currency: {$ref: "openapi.yaml#/components/schemas/Currency"}
        totalMinor: {$ref: "#/components/schemas/Amount"}
        lines:
          type: array
          items:
            type: object
            required: [quantity, unitPriceMinor]
            properties:
              sku: {$ref: "#/components/schemas/Name"}
              name: {type: string, description: "the product's, or that of a line without a product"}
              quantity: {type: integer}
              returnedQuantity: {type: integer, description: units that came back with refunds}
              unitPriceMinor: {$ref: "#/components/schemas/Amount"}
        adjustments: {$ref: "#/components/schemas/Adjustments"}
        metadata: {$ref: "#/components/schemas/Metadata"}
        createdAt: {$ref: "#/components/schemas/Time"}
        expiresAt: {$ref: "#/components/schemas/Time"}
        paidMinor: {$ref: "#/components/schemas/Amount"}
        dueMinor: {$ref: "#/components/schemas/Amount"}
    MovementReply:
      type: object
      required: [sku, reference, quantity, available, at]
      properties:
        sku: {$ref: "#/components/schemas/Name"}
        reference: {type: string}
        quantity: {type: integer, format: int64}
        available: {type: integer, format: int64}
        reason: {type: [string, "null"]}
        actor: {type: string}
        at: {$ref: "#/components/schemas/Time"}
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        code: {type: string}
        retryable: {type: boolean}
        errors:
          type: array
          items:
            type: object
            required: [field, code, detail]
            properties:
              field: {type: string}
              code: {type: string}
              detail: {type: string}
        shortages:
          type: array
          description: with insufficient-inventory for an order, each line that cannot be served
          items: {$ref: "openapi.yaml#/components/schemas/Shortage"}
        unknownSkus: {type: array, items: {type: string}, description: with unknown-sku}
