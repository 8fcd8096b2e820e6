import { expect, test } from 'vitest';
import { timeLesson } from '../logic/check/waiting.ts';
import { cuesBefore } from '../logic/cues.ts';
import { readLesson } from '../logic/read.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';

const lessonWith = (block: string) => lessonFrom(webLesson(['First'], ['Second', block]));

const isSlow = (block: string, fields: string): boolean =>
  cuesBefore(lessonWith(block).steps[1]!, {}).some(({ pattern }) =>
    new RegExp(pattern).test(fields.replaceAll('|', '\t')),
  );

const ready = 'why|kubelet.ready|pods/default/web-1';
const waitsForPods = 'wait: [{get: pods, ready: true}]';

test.each([
  ['slow: [{decision: kubelet.*, about: po/web-*}]', ready, true],
  ['slow: [{decision: kubelet.ready, about: pod/web}]', ready, false],
  ['slow: [{decision: kubelet.ready, about: pdb}]', ready, false],
  ['slow: [{event: Sync, about: ingress/web}]', 'event|Sync|ingress/web', true],
  ['slow: [{probe: liveness}]', 'probe|readiness|pods/default/web-1', false],
  ['slow: [{message: {from: kubelet}}]', 'message|patch pods/status||node-1/kubelet|cp/kube-apiserver', true],
  ['slow: [{users: web}]', 'failed-requests||default/web', true],
  ['wait: [{all: [{decision: kubelet.ready}]}]', ready, true],
  [waitsForPods, ready, true],
  [`${waitsForPods}\nslow: []`, ready, false],
  [`${waitsForPods}\nsetup: kubectl run web --image=nginx`, ready, false],
  [`${waitsForPods}\ncheck: [{get: cm/later}]`, ready, false],
])('with %j, %s is slow: %s', (block, fields, expected) => {
  expect(isSlow(block, fields)).toBe(expected);
});

test.each([
  ['slow: [{about: pod/web}]', 'slow[0]', 'noSource'],
  ['slow: [{decision: a, event: B}]', 'slow[0].event', 'misplaced'],
  ['slow: [{users: web, about: pod/web}]', 'slow[0].about', 'misplaced'],
])('%j is refused', (block, field, reason) => {
  expect(readLesson(webLesson(['Step', block]))).toMatchObject({ ok: false, problems: [{ field, reason }] });
});

test("`slow` doesn't change the revision", () => {
  expect(lessonWith('id: a\nslow: [{fault: stop}]').revision).toBe(lessonWith('id: a').revision);
});

test('a setup takes no time, and only named events count as taught', () => {
  const block = 'setup: kubectl run solo --image=nginx:1.27\nwait: [{get: pod/solo, ready: true}]';
  const time = (more: string) => timeLesson(lessonWith(`${block}${more}`), () => undefined);
  const [plain, named] = [time(''), time('\nslow: [{decision: kubelet.started-container}]')];
  if (typeof plain === 'number' || typeof named === 'number') throw new Error('The lesson got stuck.');
  expect(plain.totalMs).toBeLessThan(500);
  expect(plain.idleMs).toBe(plain.totalMs);
  expect(named.totalMs - named.idleMs).toBeCloseTo(1_500, -2);
});
