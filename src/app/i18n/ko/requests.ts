import type { requests as en } from '../en/requests.ts';
import type { Translation } from '../translation.ts';

export const requests: Translation<typeof en> = {
  title: 'kube-apiserver가 받은 요청',
  filter: '요청 필터링',
  filterHint: '이름, 리소스, 409 …',
  verb: '동사',
  anyVerb: '모든 동사',
  writes: '쓰기 요청만',
  who: '클라이언트',
  anybody: '모든 클라이언트',
  nobody: '익명',
  heartbeats: '하트비트',
  count_other: '요청 {{count}}건',
  empty: 'kube-apiserver가 아직 처리한 요청이 없습니다.',
  nothingFound: '필터와 일치하는 요청이 없습니다.',
  columns: {
    time: '시각',
    who: '클라이언트',
    verb: '동사',
    resource: '리소스',
    object: '오브젝트',
    code: '코드',
    latency: '응답 시간',
  },
  chain: '이 요청의 원인',
  noneAbout: '이 오브젝트에 대한 최근 요청이 없습니다.',
  closeChain: '원인 추적 닫기',
};
