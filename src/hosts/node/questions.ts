import { BoundedCache, getOrInsert } from '../../protocol/collections.ts';
import type { ApiCommand } from '../../protocol/index.ts';

type Request = ApiCommand['request'];

const MOST = 5_000;

/** Deduplicates repeated read requests to save memory, because the command log keeps every request. */
export class Questions {
  private readonly known = new BoundedCache<string, Request>(MOST);

  /** Returns an identical earlier read request if there is one, or else the request itself. */
  same(request: Request): Request {
    if ('verb' in request && request.verb !== 'get' && request.verb !== 'list' && request.verb !== 'watch')
      return request;
    return getOrInsert(this.known, JSON.stringify(request), () => request);
  }
}
