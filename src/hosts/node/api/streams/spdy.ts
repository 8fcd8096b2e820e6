import type { Duplex } from 'node:stream';
import { constants, createDeflate, createInflate, type Deflate, type Inflate } from 'node:zlib';
import { dictionary } from './spdy-dictionary.ts';

/** The server's side of one stream in a connection. */
export interface SpdyStream {
  readonly id: number;
  readonly headers: ReadonlyMap<string, string>;
  onData: (data: Buffer) => void;
  /** Called when the client has finished sending. */
  onEnd: () => void;
  write(data: Uint8Array | string): void;
  end(): void;
}

const SYN_STREAM = 1;
const SYN_REPLY = 2;
const RST_STREAM = 3;
const PING = 6;
const GOAWAY = 7;
const FIN = 1;
const HEAD_BYTES = 8;
const MAX_FRAME_BYTES = 1024 * 1024;
const MAX_STREAMS = 1_000;

/**
 * The server side of the SPDY/3.1 subset that Kubernetes streaming uses: client-opened streams, data in both
 * directions, and pings. Like the client's Go library, it has no flow control.
 * Source: the SPDY/3.1 draft; github.com/moby/spdystream v0.5.
 */
export class SpdyConnection {
  /** Called for each stream that the client opens, after it has been accepted. */
  onStream: (stream: SpdyStream) => void = () => {};
  onClose: () => void = () => {};
  private waiting: Buffer = Buffer.alloc(0);
  private readonly streams = new Map<number, SpdyStream>();
  private readonly inflate: Inflate = createInflate({ dictionary });
  private readonly deflate: Deflate = createDeflate({ dictionary });
  /** Keeps frames in order while headers are decompressed asynchronously. */
  private work: Promise<void> = Promise.resolve();
  private readonly wire: Duplex;

  constructor(wire: Duplex) {
    this.wire = wire;
    for (const part of [this.inflate, this.deflate]) part.on('error', () => wire.destroy());
    wire.on('data', (data: Buffer) => this.take(data));
    wire.once('close', () => this.closed());
    wire.on('error', () => wire.destroy());
  }

  close(): void {
    this.wire.end();
  }

  private closed(): void {
    for (const stream of this.streams.values()) stream.onEnd();
    this.streams.clear();
    this.onClose();
  }

  private take(data: Buffer): void {
    this.waiting = this.waiting.length === 0 ? data : Buffer.concat([this.waiting, data]);
    while (this.waiting.length >= HEAD_BYTES) {
      const length = this.waiting.readUIntBE(5, 3);
      if (length > MAX_FRAME_BYTES) return void this.wire.destroy();
      if (this.waiting.length < HEAD_BYTES + length) return;
      const head = this.waiting.subarray(0, HEAD_BYTES);
      const body = this.waiting.subarray(HEAD_BYTES, HEAD_BYTES + length);
      this.waiting = this.waiting.subarray(HEAD_BYTES + length);
      this.work = this.work.then(() => this.frame(head, body)).catch(() => void this.wire.destroy());
    }
  }

  private async frame(head: Buffer, body: Buffer): Promise<void> {
    const flags = head[4];
    if ((head[0] & 0x80) === 0) return this.data(head.readUInt32BE(0), body, flags);
    switch (head.readUInt16BE(2)) {
      case SYN_STREAM:
        return this.open(body, flags);
      case RST_STREAM:
        return this.forget(body.readUInt32BE(0));
      case PING:
        return this.send(PING, 0, body);
      case GOAWAY:
        return void this.wire.end();
    }
  }

  private data(id: number, body: Buffer, flags: number): void {
    const stream = this.streams.get(id);
    if (stream === undefined) return;
    if (body.length > 0) stream.onData(body);
    if ((flags & FIN) !== 0) stream.onEnd();
  }

  private forget(id: number): void {
    this.streams.get(id)?.onEnd();
    this.streams.delete(id);
  }

  private async open(body: Buffer, flags: number): Promise<void> {
    const id = body.readUInt32BE(0) & 0x7fffffff;
    if (this.streams.size >= MAX_STREAMS) return void this.wire.destroy();
    const headers = readHeaders(await through(this.inflate, body.subarray(10)));
    const stream: SpdyStream = {
      id,
      headers,
      onData: () => {},
      onEnd: () => {},
      write: (data) => this.write(id, Buffer.from(data), 0),
      end: () => this.write(id, Buffer.alloc(0), FIN),
    };
    this.streams.set(id, stream);
    const none = Buffer.alloc(4);
    this.send(SYN_REPLY, 0, Buffer.concat([word(id), await through(this.deflate, none)]));
    this.onStream(stream);
    if ((flags & FIN) !== 0) stream.onEnd();
  }

  private write(id: number, data: Buffer, flags: number): void {
    if (!this.streams.has(id)) return;
    if (data.length > 0 || flags !== 0) this.put(word(id), flags, data);
  }

  private send(type: number, flags: number, body: Buffer): void {
    this.put(word(0x80030000 + type), flags, body);
  }

  private put(first: Buffer, flags: number, body: Buffer): void {
    if (!this.wire.writable) return;
    const length = word(body.length);
    length[0] = flags;
    this.wire.write(Buffer.concat([first, length, body]));
  }
}

function word(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value >>> 0);
  return bytes;
}

/** Compresses or decompresses one block. The stream keeps its state for the next block. */
function through(stream: Inflate | Deflate, block: Buffer): Promise<Buffer> {
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    const take = (part: Buffer): void => void parts.push(part);
    stream.on('data', take);
    stream.write(block);
    stream.flush(constants.Z_SYNC_FLUSH, () => {
      stream.off('data', take);
      resolve(Buffer.concat(parts));
    });
  });
}

function readHeaders(block: Buffer): Map<string, string> {
  const headers = new Map<string, string>();
  let at = 4;
  const text = (): string => {
    const length = block.readUInt32BE(at);
    const value = block.toString('utf8', at + 4, at + 4 + length);
    at += 4 + length;
    return value;
  };
  for (let left = block.readUInt32BE(0); left > 0; left--) headers.set(text().toLowerCase(), text());
  return headers;
}
