// node differential.js <port of the service> <URL of an at-most-once route to it> <Chromium>
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import axios from 'axios';
import axiosRetry from 'axios-retry';
import got from 'got';
import ky from 'ky';
import { effects, service, sha } from './service.js';

const [port, gateway, chromium] = process.argv.slice(2);
const direct = `http://127.0.0.1:${port}/api`;
const login = { Authorization: 'Bearer ann' };
const keyed = (key = randomUUID()) => ({ ...login, 'Idempotency-Key': key });
const json = { 'Content-Type': 'application/json' };

const pages = createServer((req, res) => res.setHeader('Content-Type', 'text/html').end(`<body><script type="module">
  const book = (body, token) => fetch('${gateway}/bookings/page', { method: 'POST', body, credentials: 'include',
    headers: { 'Content-Type': 'application/json', Authorization: 'Bearer ' + token, 'Idempotency-Key': 'page' } })
    .then(response => response.status + ':' + response.headers.get('Idempotent-Replayed'), () => 'blocked');
  document.body.textContent = [await book('{}', 'ann'), await book('{}', 'ann'), await book('[]', 'ann'), await book('{}', 'eve')];
</script>`)).listen(0, '127.0.0.1');
await once(pages, 'listening');
const pageOrigin = `http://127.0.0.1:${pages.address().port}`;
const server = service(pageOrigin).listen(port, '127.0.0.1');
after(() => [pages, server].forEach(one => one.close().closeAllConnections()));

const OF_THE_HOP = /^(date|connection|keep-alive|via|x-request-id|x-content-type-options|content-security-policy|cache-control|expires|content-language|idempotent-replayed)$/;
const seen = async (base, path, options) => {
  const response = await fetch(base + path, { headers: login, ...options });
  const headers = [...response.headers].filter(([name]) => !OF_THE_HOP.test(name))
    .map(([name, value]) => [name, (name === 'location' ? new URL(value, base).href : value).replace(base, '')]);
  return { status: response.status, headers, body: sha(Buffer.from(await response.arrayBuffer())) };
};
const photo = bytes => {
  const form = new FormData();
  form.append('title', 'Köln');
  form.append('photo', new Blob([Buffer.alloc(bytes, '\r\n--')]), 'dom.jpg');
  return form;
};

for (const [name, path, options] of [
  ['an encoded slash', '/invoices/2026%2F17%23a?x=%26&x=2'],
  ['a redirect', '/old'],
  ['links', '/pages'],
  ['a download', '/file'],
  ['a range', '/file', { headers: { ...login, Range: 'bytes=3-9' } }],
  ['HEAD', '/report', { method: 'HEAD' }],
  ['3 MB', '/report'],
  ['3 MB for a key', '/report', { method: 'POST', headers: keyed() }],
  ['an unknown path', '/nothing'],
  ['a login', '/login', { method: 'POST', headers: {}, body: new URLSearchParams({ user: 'ann' }) }],
]) {
  test(`${name} is as without the gateway`, async () => assert.deepEqual(await seen(gateway, path, options), await seen(direct, path, options)));
}

for (const [name, path, headers, first, again] of [
  ['json', '/bookings/', json, '{"a":1,"b":"ü"}', '{ "b": "\\u00fc", "a": 1 }'],
  ['upload', '/photos/', {}, photo(1000), photo(1000)],
  ['large-upload', '/photos/', {}, photo(20_000_000), photo(20_000_000)],
]) {
  test(`${name} that is encoded anew is replayed`, async () => {
    const post = body => ({ method: 'POST', headers: { ...keyed(name), ...headers }, body });
    const expected = await seen(direct, `${path}direct`, post(first));
    assert.deepEqual(await seen(gateway, path + name, post(first)), expected);
    assert.deepEqual(await seen(gateway, path + name, post(again)), expected);
    assert.equal(effects.get(name), 1);
  });
}

axiosRetry(axios, { retries: 2, retryCondition: () => true });
for (const [client, post] of Object.entries({
  got: url => got.post(url, { headers: keyed(), json: {}, retry: { methods: ['POST'], backoffLimit: 1 } }),
  ky: url => ky.post(url, { headers: keyed(), json: {}, retry: { methods: ['post'], backoffLimit: 1 } }),
  axios: url => axios.post(url, {}, { headers: keyed(), proxy: false }),
})) {
  for (const status of [408, 500, 502, 503]) {
    test(`${client} retries ${status}, and the work is done once`, async () => {
      const name = client + status;
      await assert.rejects(post(`${direct}/bookings/direct-${name}?status=${status}`));
      await assert.rejects(post(`${gateway}/bookings/${name}?status=${status}`));
      assert.deepEqual([effects.get(`direct-${name}`), effects.get(name)], [3, 1]);
    });
  }
}

test('an event arrives before the next is made', async () => {
  let text = '';
  for await (const part of got.stream(`${gateway}/events`, { headers: login })) {
    text += part;
    if (text === 'data: first\n\n') await got.post(`${gateway}/events`, { headers: login });
  }
  assert.equal(text, 'data: first\n\ndata: last\n\n');
});

test('1 GiB passes', async () => {
  let bytes = 0;
  for await (const part of got.stream(`${gateway}/huge`, { headers: login })) bytes += part.length;
  assert.equal(bytes, 2 ** 30);
});

test('a page that the service allows reads replays and errors, and another does not', async () => {
  const show = async url => (await promisify(execFile)(chromium,
    ['--headless=new', '--no-sandbox', '--disable-background-networking', '--user-data-dir=profile', '--virtual-time-budget=60000', '--dump-dom', url])).stdout;
  assert.match(await show(pageOrigin.replace('127.0.0.1', 'localhost')), /blocked,blocked,blocked,blocked/);
  assert.match(await show(pageOrigin), /201:null,201:true,409:null,401:null/);
  assert.equal(effects.get('page'), 1);
});
