import type { CallContext } from '../../engine/index.ts';
import type { Loopback } from './admission/plugin.ts';
import type { ApiServer } from './server.ts';

/** The identity of the API server's own requests. */
export const SELF = { user: 'system:apiserver', userAgent: 'kube-apiserver' } as const;

/** The server's own requests do not cross the network. */
export function loopbackContext(server: ApiServer): CallContext {
  return {
    from: server.self,
    span: server.self.engine.span,
    kind: 'request',
    cancelled: false,
    openStream: () => {
      throw new Error('the loopback client does not watch');
    },
  };
}

/** Builds the loopback client for admission plugins. */
export function loopbackOf(server: ApiServer): Loopback {
  return {
    get nowUs(): number {
      return server.clock.nowUs;
    },
    spawn: (process) => void server.self.spawn(process, server.self.engine.span),
    later: (delayUs, callback) => server.self.engine.deadlines.add(delayUs, callback),
    request: (request) => server.handle({ ...request, ...SELF }, loopbackContext(server)),
  };
}
