import type { privateData as english } from '../en/private-data.ts';
import type { Translation } from '../translation.ts';

export const privateData: Translation<typeof english> = {
  file: { title: '이 파일에 비공개 값이 들어 있을 수 있습니다', confirm: '그래도 내려받기' },
  link: { title: '이 링크에 비공개 값이 들어 있을 수 있습니다', confirm: '그래도 복사' },
  secrets:
    '시크릿(Secret)이 들어 있거나 명령, 인자, URL, 컨피그맵에 비밀번호가 들어 있습니다. 받은 사람은 누구나 이미 삭제한 값까지 읽을 수 있으므로 연습용 값일 때만 공유하세요.',
  imported: '가져온 오브젝트의 환경 변수 값이 들어 있습니다. 받은 사람은 누구나 이 값을 읽을 수 있습니다.',
  show: '그래도 링크 표시',
  cancel: '취소',
};
