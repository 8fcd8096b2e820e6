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
  /^(\W|\d|\{\{\w+\}\}|kubectl|get|etcd|containerd|DNS|CrashLoopBackOff|kube[\w-]*|YAML|JSON|PNG|SVG|QR|CPU|cpu|IP|CIDR|[A-Z]\w*(Autoscaler|Budget|Slice|Lease|Class)|Lease|Kubeglass|Docker|Compose|English|Ctrl|Shift|Alt|Tab|Esc|Enter|Space|Del|Pending|Running|Terminating|(Not)?Ready|Unknown|SchedulingDisabled|app=web|canary|CoreDNS|GPU|HA|RBAC|raft|CRI|ms|MB|s|A|B|C|F|P|W|T)*$/;

/** Returns every string with its path. */
function textsIn(value: unknown, path = ''): [string, string][] {
  if (typeof value === 'string') return [[path, value]];
  return Object.entries(value as object).flatMap(([name, inner]) => textsIn(inner, `${path}/${name}`));
}

const lessons = lessonPaths.map(lessonAt).map(({ id, translation }) => [id, translation]);
// Keywords are for search, so they list the variants on purpose.
const said = textsIn(
  JSON.parse(JSON.stringify({ korean, ...Object.fromEntries(lessons) }), (key, value) =>
    key === 'keywords' ? '' : (value ?? ''),
  ),
);

describe('Korean', () => {
  test('no field, title or sentence is left in English', () => {
    // 'View in English' stays in English, because English speakers have to find it.
    const left = textsIn(korean).filter(
      ([, text]) => !HANGUL.test(text) && !SAME.test(text) && text !== 'View in English',
    );
    expect(left).toEqual([]);
  });

  test('Korean has the English keys, without the singular forms', () => {
    const keys = (texts: object): string[] =>
      textsIn(texts)
        .map(([path]) => path)
        // The glossary keys these by each language's own words, and `terms.test.ts` checks them.
        .filter((path) => !/^\/glossary\/(controllers\/|otherWords\/|terms\/.*\/word$)/.test(path))
        .sort();
    expect(korean).toHaveProperty('capacity');
    expect(keys(korean)).toEqual(keys(english).filter((key) => !key.endsWith('_one')));
  });

  test('a frozen process is never called paused, which is what the clock is', () => {
    expect(said.filter(([path, text]) => /freeze|frozen/i.test(path) && text.includes('일시 정지'))).toEqual([]);
  });

  test.each([
    ['서랍', '하단 패널'],
    ['빠르기', '속도'],
    ['바이트가', 'MB로 쓴 크기'],
    ['폭풍', '장애 미션'],
    ['미래', '분기'],
    ['이야기', '과정 따라가기'],
    ['대체 프로그램', '모의 프로그램'],
    ['진행 기한', '제한 시간'],
    ['의도 [{\\d]', '목표 3개'],
    ['(^| )존[ 을이에은의]', '영역'],
    ['선언적', '선언형'],
    ['(노드|워커) (\\d+|\\{\\{\\w+\\}\\})대', '노드 3개; 대 is for machines'],
    ['네트워크 폴리시|서비스 어카운트|안티 어피니티', '네트워크폴리시, 서비스어카운트, 안티-어피니티'],
    ['개 준비됨|준비 안 됨|준비된 (파드|엔드포인트)', 'Ready'],
    ['다운로드', '내려받기'],
    ['선생님', '강사'],
    ['클라우드 공급자', '클라우드 제공자'],
    ['신원', '기본 정보'],
    ['(워커|영역|서버|머신|노드|파드|가게|nginx)(가|는|를)? ?(셋|둘|넷)(?!째|러|지| 다| 노드)', '숫자와 단위: 3개'],
    ['(?<!니|마|시)다(\\.(?!")|$)', '~합니다, ~하세요'],
  ])('no text says %s (better: %s)', (awkward) => {
    expect(said.filter(([, text]) => new RegExp(awkward).test(text))).toEqual([]);
  });
});
