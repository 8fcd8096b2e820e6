import { expect, test } from 'vitest';
import { withParticles } from './particles.ts';

test.each([
  ['컨테이너 web을(를) 멈춘다', '컨테이너 web을 멈춘다'],
  ['컨테이너 nginx을(를) 멈춘다', '컨테이너 nginx를 멈춘다'],
  ['node-2이(가) 꺼진다', 'node-2가 꺼진다'],
  ['node-3이(가) 꺼진다', 'node-3이 꺼진다'],
  ['0에서 3(으)로', '0에서 3으로'],
  ['3에서 1(으)로', '3에서 1로'],
  ['kubelet이(가) 파드을(를)', 'kubelet이 파드를'],
  ['볼륨 data은(는) 볼륨과(와)', '볼륨 data는 볼륨과'],
  ['web-67849759d5-k9hlq을(를)', 'web-67849759d5-k9hlq를'],
  ['리비전 7을(를) "default"은(는)', '리비전 7을 "default"는'],
  ['괄호(안에)는 그대로', '괄호(안에)는 그대로'],
])('%s', (written, read) => expect(withParticles(written)).toBe(read));
