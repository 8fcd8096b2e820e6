import { bytesOfContent } from '../../../../simulation/cluster/api.ts';
import type { Forwards, Target } from './forward.ts';
import { inputDecoder } from './input.ts';
import type { Session } from './session.ts';
import type { SpdyConnection, SpdyStream } from './spdy.ts';

/**
 * exec and attach over SPDY: one stream each for errors, input and output.
 * Source: kubernetes v1.32 staging kubelet pkg/cri/streaming/remotecommand/httpstream.go.
 */
export function serveSession(connection: SpdyConnection, session: Session, wanted: readonly string[]): void {
  const streams = new Map<string, SpdyStream>();
  connection.onStream = (stream) => {
    streams.set(stream.headers.get('streamtype') ?? '', stream);
    if (wanted.every((type) => streams.has(type))) begin(connection, session, streams);
  };
  connection.onClose = () => session.hangUp();
}

function begin(connection: SpdyConnection, session: Session, streams: ReadonlyMap<string, SpdyStream>): void {
  connection.onStream = () => {};
  hear(session, streams.get('stdin'));
  session.connect({
    stdout: (text) => streams.get('stdout')?.write(bytesOfContent(text)),
    stderr: (text) => streams.get('stderr')?.write(bytesOfContent(text)),
    end: (status) => {
      streams.get('error')!.write(JSON.stringify(status));
      for (const stream of streams.values()) stream.end();
      connection.close();
    },
  });
}

function hear(session: Session, stdin: SpdyStream | undefined): void {
  if (stdin === undefined) return;
  const take = inputDecoder((data) => session.hear(data));
  stdin.onData = take;
  stdin.onEnd = () => take(null);
}

interface Pair {
  data?: SpdyStream;
  error?: SpdyStream;
}

/**
 * Port-forwarding over SPDY: for each connection a pair of streams.
 * Source: kubernetes v1.32 staging kubelet pkg/cri/streaming/portforward/httpstream.go.
 */
export function servePorts(connection: SpdyConnection, forwards: Forwards, request: Target['request']): void {
  const pairs = new Map<string, Pair>();
  connection.onStream = (stream) => {
    const id = stream.headers.get('requestid') ?? '';
    const pair = pairs.get(id) ?? {};
    const type = stream.headers.get('streamtype');
    if (type !== 'data' && type !== 'error') return stream.end();
    pair[type] = stream;
    pairs.set(id, pair);
    if (pair.data === undefined || pair.error === undefined) return;
    pairs.delete(id);
    void join(forwards, { request, port: Number(pair.data.headers.get('port')) }, pair.data, pair.error);
  };
}

async function join(forwards: Forwards, target: Target, data: SpdyStream, error: SpdyStream): Promise<void> {
  const early: Buffer[] = [];
  let ended = false;
  data.onData = (bytes) => void early.push(bytes);
  data.onEnd = () => (ended = true);
  const socket = await forwards.open(target);
  if (typeof socket === 'string') {
    error.write(socket);
    error.end();
    return data.end();
  }
  error.end();
  for (const bytes of early) socket.write(bytes);
  data.onData = (bytes) => void socket.write(bytes);
  data.onEnd = () => void socket.end();
  if (ended) socket.end();
  socket.on('data', (bytes: Buffer) => data.write(bytes));
  socket.on('error', () => data.end());
  socket.once('close', () => data.end());
  socket.once('end', () => data.end());
}
