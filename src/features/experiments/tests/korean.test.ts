import { expect, test } from 'vitest';
import { experiments } from '../text/ko.ts';

const results = Object.values(experiments.why);

// Without an object, "kubelet이 재시작했습니다" says that the kubelet itself restarted.
test('a Korean result names what is started, restarted, reported or read', () => {
  const lacksObject = /(?<![을를] |[을를]\) )(?<!\S)(재?시작[하한할했]|보고[하한할했]|읽[을었])/;
  expect(results.filter((text) => lacksObject.test(text))).toEqual([]);
});

test('a Korean result says that it is the container that stayed down', () => {
  const stayedDown = results.filter((text) => text.includes('종료된 채로'));
  expect(stayedDown).toHaveLength(2);
  for (const text of stayedDown) expect(text).toContain('컨테이너가 종료된 채로');
});
