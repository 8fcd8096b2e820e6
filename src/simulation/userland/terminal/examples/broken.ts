import { deployment, type Example, example, listens, pod } from './parts.ts';

const crash = `    command: ["sh", "-c", "sleep 3; exit 1"]
`;
const giant = `    resources:
      requests:
        cpu: "64"
`;
const probe = `    readinessProbe:
      httpGet:
        path: /
        port: 8080
`;

/** Examples that each contain one deliberate mistake. */
export const broken: readonly Example[] = [
  example(
    'broken-image.yaml',
    'Broken: no registry has this image.',
    '고장: 이 이미지는 어느 레지스트리에도 없습니다.',
    pod('no-such-image', 'nginx:does-not-exist'),
  ),
  example(
    'broken-crash.yaml',
    'Broken: the container keeps exiting with an error.',
    '고장: 컨테이너가 계속 오류로 종료됩니다.',
    pod('crasher', 'busybox:1.36', crash),
  ),
  example(
    'broken-giant.yaml',
    'Broken: the Pod requests more CPU than any node has.',
    '고장: CPU가 이만큼 있는 노드는 없습니다.',
    pod('giant', 'nginx:1.27', giant),
  ),
  example(
    'broken-probe.yaml',
    'Broken: the Pod never becomes Ready, because its readiness probe checks the wrong port.',
    '고장: 파드가 실행되지만 준비되지 않습니다. readiness 프로브가 잘못된 포트를 검사합니다.',
    pod('never-ready', 'nginx:1.27', probe),
  ),
  example(
    'broken-selector.yaml',
    'Broken: the selector does not match the Pod labels, so the manifest is rejected.',
    '고장: 셀렉터의 레이블이 파드의 레이블과 달라 거부됩니다.',
    deployment('mismatch', 'nginx:1.27', 2, listens(80)).replace(
      'matchLabels:\n      app: mismatch',
      'matchLabels:\n      app: other',
    ),
  ),
  example(
    'broken-typo.yaml',
    'Broken: a field name is misspelled, so the manifest is rejected.',
    '고장: 필드 이름에 오타가 있어 거부됩니다.',
    deployment('typo', 'nginx:1.27', 2, listens(80)).replace('replicas:', 'replica:'),
  ),
];
