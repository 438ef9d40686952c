// node list-orders.ts http://127.0.0.1:9080 demo-key-a ada@example.com
import createClient from "openapi-fetch";
import type { paths } from "./justonce.js";

const [baseUrl, apiKey, email] = process.argv.slice(2);
const justonce = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${apiKey}` } });

// An undefined filter is left out, and the list would then have all customers' orders.
if (!email) throw new Error("Give the customer's e-mail address.");
const { data: page, error } = await justonce.GET("/api/v1/orders", { params: { query: { email, limit: 20 } } });
if (!page) throw new Error(`${error.code}: ${error.detail}`);

for (const order of page.items) {
  const lines = order.lines.map((line) => `${line.quantity} x ${line.name}`).join(", ");
  console.log(order.id, order.createdAt.slice(0, 10), order.status, order.totalMinor, order.currency, lines);
}
