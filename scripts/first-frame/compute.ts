import '../../src/session/preload.ts';
import { WorkerHost } from '../../src/hosts/worker/worker-host.ts';
import { packFirstFrame, type FirstFrame } from '../../src/protocol/first-frame.ts';
import type { SessionFile } from '../../src/protocol/index.ts';

/** Opens a session as a worker does, and returns its packed first frame as JSON. Throws if the simulation crashes. */
export function computeFirstFrame(session: SessionFile): string {
  const sent: Partial<FirstFrame> = {};
  let turn = (): void => undefined;
  const host = new WorkerHost({
    post(message) {
      if (message.type === 'crashed') throw new Error(message.message);
      if (message.type === 'reset' || message.type === 'frame') Object.assign(sent, { [message.type]: message });
    },
    nowMs: () => 0,
    later: (callback) => void (turn = callback),
  });
  host.receive({ type: 'start', session });
  while (!sent.frame) turn();
  return JSON.stringify(packFirstFrame(sent as FirstFrame));
}
