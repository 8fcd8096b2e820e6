import { describe, expect, test } from 'vitest';
import { sourceFiles } from '../architecture/sources.ts';
import { lessonAt, lessonPaths } from '../harness/lessons.ts';

/** Every namespace of a language, whichever bundle it is downloaded in. Vitest would cache the result of a glob. */
async function namespacesOf(language: string): Promise<object> {
  const isText = new RegExp(`/(i18n|text)/${language}(/[\\w-]+)?\\.ts$`);
  const files = sourceFiles().filter((file) => isText.test(file));
  const modules = await Promise.all(files.map((file) => import(`${import.meta.dirname}/../../src/${file}`)));
  return Object.assign({}, ...(modules as object[])) as object;
}

const [english, korean] = [await namespacesOf('en'), await namespacesOf('ko')];

const HANGUL = /[가-힣]/;
/** Terms from Kubernetes, key names and file formats are the same in every language. */
const SAME =
  /^(\W|\d|\{\{\w+\}\}|kubectl|get|etcd|containerd|DNS|CrashLoopBackOff|kube[\w-]*|YAML|JSON|PNG|SVG|QR|CPU|cpu|IP|CIDR|[A-Z]\w*(Autoscaler|Budget|Slice|Lease|Class)|Lease|Kubeglass|Docker|Compose|English|Ctrl|Shift|Alt|Tab|Esc|Enter|Space|Del|Pending|Running|(Not)?Ready|Unknown|SchedulingDisabled|app=web|canary|CoreDNS|GPU|HA|RBAC|raft|CRI|ms|MB|s|A|B|C|F|P|W|T)*$/;

/** Returns every string with its path. */
function textsIn(value: unknown, path = ''): [string, string][] {
  if (typeof value === 'string') return [[path, value]];
  return Object.entries(value as object).flatMap(([name, inner]) => textsIn(inner, `${path}/${name}`));
}

const lessons = lessonPaths.map(lessonAt).map(({ id, translation }) => [id, translation]);
const said = textsIn(JSON.parse(JSON.stringify({ korean, ...Object.fromEntries(lessons) }), (_, value) => value ?? ''));

describe('Korean', () => {
  test('no field, title or sentence is left in English', () => {
    // 'View in English' stays in English, because English speakers have to find it.
    const left = textsIn(korean).filter(
      ([, text]) => !HANGUL.test(text) && !SAME.test(text) && text !== 'View in English',
    );
    expect(left).toEqual([]);
  });

  test('English and Korean have the same keys', () => {
    const keys = (texts: object): string[] =>
      textsIn(texts)
        .map(([path]) => path)
        .sort();
    expect(korean).toHaveProperty('capacity');
    expect(keys(korean)).toEqual(keys(english));
  });

  test.each([
    ['서랍', '하단 패널'],
    ['빠르기', '속도'],
    ['바이트가', 'MB로 쓴 크기'],
    ['신원', '기본 정보'],
    [
      '(워커|영역|서버|머신|노드|파드|가게|nginx)(가|는|를)? ?(셋|둘|넷)(?!째|러|지| 다| 노드)',
      '숫자와 단위: 3대, 3개',
    ],
    ['(?<!니|마|시)다(\\.(?!")|$)', '~합니다, ~하세요'],
  ])('no text says %s (better: %s)', (awkward) => {
    expect(said.filter(([, text]) => new RegExp(awkward).test(text))).toEqual([]);
  });
});
