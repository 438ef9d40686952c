// WEBHOOK_SECRET=whsec_… node receive-webhooks.mjs 8001
import { createHmac, timingSafeEqual } from "node:crypto";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
const key = Buffer.from(process.env.WEBHOOK_SECRET.replace("whsec_", ""), "base64");
createServer(async (request, response) => {
  const { "webhook-id": id, "webhook-timestamp": sent, "webhook-signature": signatures = "" } = request.headers, body = await buffer(request).catch(() => "");
  const right = Buffer.from("v1," + createHmac("sha256", key).update(`${id}.${sent}.`).update(body).digest("base64"));
  const good = signatures.split(" ").map(one => Buffer.from(one)).some(one => one.length === right.length && timingSafeEqual(one, right)) && Math.abs(Date.now() / 1000 - sent) < 300;
  if (good) console.log(body.toString()); // store it here, unless you have its id already
  response.writeHead(good ? 204 : 401).end();
}).listen(process.argv[2], "127.0.0.1");
