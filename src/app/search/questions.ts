// Turns a short question into the ideas in it: "파드가 죽으면" is about a pod, and about something failing.

const FILLER = new Set(
  `a about after all always an and any anymore are at be been between but by can cannot cant could did didnt difference
  do does doesnt doing dont explain for from get gets getting go goes got happen happens has have how i if in into is
  isnt it its k8s keep keeps kubernetes make me mean means my need no not of on one or other our should show so still
  stay stays that the their then there this to use using versus vs want was way what whats when where which who why
  will with without wont work working works would you your
  왜 안 못 좀 잘 내 제 더 수 때 것 거 후 중 뭐 뭘 자꾸 계속 그냥 갑자기 이유 원인 방법 차이 개념 사용 상태 문제 해결 확인
  쿠버네티스 다른 특정`.split(/\s+/),
);
/** Question words and helping verbs, in any form. */
const KOREAN_FILLER = /^(어떻|어떤|어디|언제|무엇|무슨|뭔|뭐|알려|싶|있|없|않|[안못]?[되돼됨될된됩하해함할한합])/;
const PARTICLE =
  /(?<=..|^[잡팟롤앱])(에서는?|에게|으로|이란|이랑|이에요|인데|인가요|일까요|끼리|마다|부터|까지|[이가은는을를의에와과로도만란랑]|[하해되돼됐됨했할시][가-힣]*)$/;

/** Everyday words for what happens, and the words that lessons use for it. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [
    /^(die[sd]?|dying|dead|death|kill|down$|lost$|lose|fail|broke|outage|죽|꺼[지져졌짐]|다운|고장|장애|사라|살아)/,
    'self-healing, fails, failure, down, quorum',
  ],
  [/^(delet|remov|삭제|지우|지워|지웠)/, 'delete, deleted, self-healing'],
  [/^(crash|restart|reboot|크래시|재시작|리스타트)/, 'restart, CrashLoopBackOff'],
  [
    /^(connect|reach|unreach|access|respond|answer|talk|communicat|접속|연결|통신|응답|접근|호출)/,
    'connection, endpoints, reach, answer',
  ],
  [/^(outside|external|internet|public|browser|외부|밖|인터넷|노출)/, 'external, expose'],
  [/^(stuck|hang|forever|wait|멈[추춰췄춤]|대기|끝나)/, 'stuck, never, Pending'],
  [/^(start|run$|runs$|running$|뜨|떠|뜸|띄|시작|실행)/, 'start, Pending'],
  [/^(ready$|준비|붙)/, 'Ready, NotReady'],
  [/^(grow|more$|increase|load$|traffic|늘[리려어]|줄[이여]|부하|트래픽|확장)/, 'scaling, traffic'],
  [/^(updat|upgrad|releas|version|downtime|업데이트|버전|무중단|배포)/, 'update, upgrade, rollout'],
  [/^(undo|revert|back$|되돌|이전)/, 'rollback, backup'],
  [/^(data$|persist|save|store$|files?$|데이터$|저장|보존|파일)/, 'volume, storage'],
  [/^(password|credential|token|비밀|암호|패스워드)/, 'Secret'],
  [/^(permission|denied|allow|forbid|권한|거부)/, 'permissions, Forbidden, refused'],
  [/^(block|restrict|isolat|차단|막[기는아으고]|격리)/, 'firewall'],
  [/^(memory|ram$|oom|메모리)/, 'memory, OOMKilled'],
  [/^(pull|download|받[아지기을])/, 'ImagePullBackOff, ErrImagePull'],
  [/^(spread|distribut|different|apart|분산|나[누눠])/, 'topology spread'],
  [/^(specific|certain|assign|place|pin$|배치|고[르를]|정[해하])/, 'scheduler, nodeSelector'],
  [/^(every|periodic|daily|nightly|hourly|매일|주기|정기)/, 'CronJob'],
  [/^(names?$|resolv|이름|도메인)/, 'DNS'],
];

const stemOf = (word: string): string =>
  /^[a-z]/.test(word) ? word.replace(/(?<=....)(ing|ed)$/, '') : word.replace(PARTICLE, '');

/** Each idea is a list of search texts, any of which expresses it. */
export function ideasIn(question: string): string[][] {
  // Latin and Hangul are separate words, as in "Pod가".
  const words = question
    .toLowerCase()
    .replace(/['’]/g, '')
    .match(/[a-z0-9]+|(?<![a-z0-9가-힣])[가-힣]+/g);
  return [...new Set(words)].flatMap((word) => {
    const stem = stemOf(word);
    if (FILLER.has(word) || FILLER.has(stem) || (KOREAN_FILLER.test(word) && !/^(되돌|하트|할당)/.test(word)))
      return [];
    const meanings = MEANINGS.filter(([pattern]) => pattern.test(word) || pattern.test(stem));
    const forms = /^[a-z]/.test(word) ? [stem, word] : [stem];
    return [[...forms, ...meanings.flatMap(([, texts]) => texts.split(', '))]];
  });
}
