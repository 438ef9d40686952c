// WEBHOOK_SECRET=whsec_… node receive-webhooks.ts 8001
import { createServer, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { Webhook } from "standardwebhooks";
import type { webhooks } from "./justonce.js";

type JustonceEvent = webhooks[keyof webhooks]["post"]["requestBody"]["content"]["application/json"];

const webhook = new Webhook(process.env.WEBHOOK_SECRET ?? "");
// A shop stores these ids in its database, in the same transaction as the effect.
const handledIds = new Set<string>();

/** Throws unless the signature is right and recent. The signature vouches for the body's type. */
async function verify(request: IncomingMessage): Promise<JustonceEvent> {
  const body = await text(request);
  webhook.verify(body, Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, `${value}`])));
  return JSON.parse(body);
}

function handle(event: JustonceEvent): void {
  switch (event.type) {
    case "order.paid":
      console.log(`Ship ${event.data.orderId}`);
      break;
    case "order.overdue":
      console.log(`Remind ${event.data.orderId} of ${event.data.dueMinor}, due on ${event.data.dueAt.slice(0, 10)}`);
      break;
  }
}

createServer(async (request, response) => {
  const event = await verify(request).catch(() => undefined);
  if (event && !handledIds.has(event.id)) {
    handle(event);
    handledIds.add(event.id);
  }
  response.writeHead(event ? 204 : 401).end();
}).listen(Number(process.argv[2]), "127.0.0.1");
