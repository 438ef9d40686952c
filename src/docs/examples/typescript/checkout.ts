// node checkout.ts http://127.0.0.1:9080 demo-key-a demo espresso-beans-1kg ada@example.com
import { randomUUID } from "node:crypto";
import createClient from "openapi-fetch";
import type { paths } from "./justonce.js";

const [baseUrl, apiKey, provider, sku, email] = process.argv.slice(2);
const justonce = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${apiKey}` } });

// A shop stores this id with its cart, so that a second click on "Check out" places no second order.
const checkoutId = randomUUID();

const { data: order, error } = await justonce.POST("/api/v1/orders", {
  params: { header: { "Idempotency-Key": checkoutId } },
  body: { currency: "EUR", lines: [{ sku, quantity: 2 }], metadata: { email } },
});
if (!order) {
  error.shortages?.forEach((line) => console.error(`Only ${line.available} of ${line.sku} left.`));
  throw new Error(`${error.code}: ${error.detail}`);
}

const payment = await justonce.POST("/api/v1/orders/{id}/payment-requests", {
  params: { path: { id: order.id }, header: { "Idempotency-Key": `${checkoutId}-payment` } },
  body: { provider },
});
if (!payment.data) throw new Error(`${payment.error.code}: ${payment.error.detail}`);
console.log(order.id, payment.data.paymentUrl);
