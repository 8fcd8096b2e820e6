import type { WebSocket } from 'ws';
import { bytesOfContent } from '../../../../simulation/cluster/api.ts';
import { onFrame, sendFrame } from './frames.ts';
import { inputDecoder } from './input.ts';
import type { Outlet } from './session.ts';

/**
 * Source: kubernetes v1.32 staging/src/k8s.io/apimachinery/pkg/util/remotecommand/constants.go; client-go
 * tools/remotecommand/websocket.go.
 */
const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const ERROR = 3;
const CLOSE = 255;
/** A client with more unread data than this is disconnected. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;

/** In order of preference. Source: as above, and staging kubelet pkg/cri/streaming/remotecommand/websocket.go. */
export const channelProtocols = [
  'v5.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'channel.k8s.io',
  'base64.channel.k8s.io',
];

/** exec and attach over a WebSocket. Only `wanted` streams are sent, and `begin` sends the empty first message. */
export function channelOutlet(client: WebSocket, wanted: readonly string[], hear: (data: string | null) => void) {
  const take = inputDecoder(hear);
  onFrame(client, ({ channel, data }) => {
    // Terminal resize messages and unknown channels are ignored.
    if (data.length === 0) return;
    if (channel === STDIN) take(data);
    else if (channel === CLOSE && data[0] === STDIN) take(null);
  });
  const send = (channel: number, text: string): void => {
    if (client.bufferedAmount > MAX_UNREAD_BYTES) client.terminate();
    else sendFrame(client, { channel, data: Buffer.from(bytesOfContent(text)) });
  };
  return {
    begin: () => send(wanted.includes('stdout') ? STDOUT : wanted.includes('stderr') ? STDERR : ERROR, ''),
    stdout: (text) => void (wanted.includes('stdout') && send(STDOUT, text)),
    stderr: (text) => void (wanted.includes('stderr') && send(STDERR, text)),
    end: (status) => {
      const text = /^v[45]\./.test(client.protocol) ? JSON.stringify(status) : lastWords(status);
      if (text !== '') send(ERROR, text);
      client.close(1000);
    },
  } satisfies Outlet & { begin(): void };
}

/**
 * Before v4, a successful command sends no status, and a failed one sends only the message.
 * Source: remotecommand/httpstream.go, v1WriteStatusFunc.
 */
const lastWords = ({ message = '' }: { readonly message?: string }): string => message;
