// A usual Express service, which knows nothing of idempotency keys or of a gateway.
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import cors from 'cors';
import express from 'express';
import multer from 'multer';

export const effects = new Map();
const work = name => effects.set(name, (effects.get(name) ?? 0) + 1);
export const sha = bytes => createHash('sha256').update(bytes).digest('hex');
export const service = pageOrigin => {
  const api = express.Router();
  let listener;
  api.use(cors({ origin: [pageOrigin], credentials: true, allowedHeaders: ['Content-Type', 'Authorization'] }));
  api.use(express.json(), express.urlencoded());
  api.get('/me', (req, res) => (req.get('Authorization') === 'Bearer ann' ? res.set('Justonce-Client', 'ann').end() : res.sendStatus(401)));
  api.post('/login', (req, res) => res.cookie('session', req.body.user).json({ token: req.body.user }));
  api.post('/bookings/:name', (req, res) => {
    work(req.params.name);
    res.status(Number(req.query.status ?? 201)).set('X-Seats-Left', '7').location('/api/bookings/1').json(req.body);
  });
  api.post('/photos/:name', multer().single('photo'), (req, res) => {
    work(req.params.name);
    res.status(201).json({ title: req.body.title, file: req.file.originalname, sha: sha(req.file.buffer) });
  });
  api.get('/invoices/:id', (req, res) => res.json({ id: req.params.id, query: req.query }));
  api.get('/old', (req, res) => res.redirect('/api/invoices/7'));
  api.get('/pages', (req, res) => {
    const page = Number(req.query.page ?? 1);
    if (page < 3) res.links({ next: `http://${req.get('Host')}/api/pages?page=${page + 1}` });
    res.json([page]);
  });
  api.get('/file', (req, res) => res.download('package.json'));
  api.all('/report', (req, res) => res.type('pdf').send(Buffer.alloc(3_000_000, 'report')));
  api.get('/huge', (req, res) => Readable.from(Array(1024).fill(Buffer.alloc(1 << 20, 'huge'))).pipe(res));
  api.get('/events', (req, res) => (listener = res.type('text/event-stream')).write('data: first\n\n'));
  api.post('/events', (req, res) => listener.end('data: last\n\n') && res.sendStatus(204));
  return express().use('/api', api);
};
