import { expect, test, vi } from 'vitest';
import { TrialRunner } from './trial-runner.ts';

test("files go to a loading worker only after it has answered the warm-up, whose answer isn't reported", () => {
  const postMessage = vi.fn();
  const worker = { postMessage, terminate: vi.fn() } as unknown as Worker;
  const refuse = (code: string) => worker.onmessage!({ data: { type: 'refused', refusal: { code } } } as MessageEvent);
  const runner = new TrialRunner(() => worker);
  const listen = vi.fn();
  runner.warmUp();
  runner.run([{ path: 'config', text: 'kind: Config' }], {}, listen);
  expect(postMessage).toHaveBeenCalledTimes(1);
  refuse('empty');
  expect(postMessage).toHaveBeenCalledTimes(2);
  refuse('kubeconfig');
  expect(listen.mock.calls).toEqual([[{ type: 'refused', refusal: { code: 'kubeconfig' } }]]);
});
