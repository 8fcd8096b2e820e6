import { expect, test, vi } from 'vitest';
import { WorkerHost } from '../../src/hosts/worker/worker-host.ts';
import { shop, type HostMessage } from '../../src/protocol/index.ts';
import { Store } from '../../src/app/state/index.ts';
import { memorySessions, type Connect } from '../../src/app/state/session/index.ts';
import { readFacts } from '../../src/app/guide/status/facts.ts';

/** What a host sends to a page that connects: a reset, and then the cluster's first frame. */
async function greeting(): Promise<HostMessage[]> {
  const sent: HostMessage[] = [];
  const host = new WorkerHost({ post: (one) => void sent.push(one), nowMs: () => 0, later: (run) => setTimeout(run) });
  host.receive({ type: 'start', session: shop });
  await vi.waitFor(() => expect(sent.at(-1)?.type).toBe('frame'), { timeout: 30_000 });
  return sent.filter(({ type }) => type === 'reset' || type === 'frame');
}

test("a page that reconnects is loading, and not empty, until the server's first frame", async () => {
  const [reset, frame] = await greeting();
  let server: Parameters<Connect>[0];
  const attach: Connect = (listener) => ((server = listener), { post: () => {}, close: () => {} });
  const store = new Store({ connect: attach, attach, saved: memorySessions(), nextFrame: () => {} });
  for (let connection = 0; connection < 2; connection++) {
    await store.open('');
    server!.message(reset!);
    expect([readFacts(store).cluster, store.playback.getState().loading]).toEqual(['loading', 'connecting']);
    server!.message(frame!);
    expect(readFacts(store)).toMatchObject({ pods: { total: 5 } });
    expect(readFacts(store).cluster).not.toBe('loading');
  }
});
