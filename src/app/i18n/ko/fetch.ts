import type { fetch as english } from '../en/fetch.ts';
import type { Translation } from '../translation.ts';

export const fetch: Translation<typeof english> = {
  question: '{{host}}에서 파일을 가져올까요?',
  fetching: '{{host}}에서 가져오는 중…',
  source: {
    typed: '명령을 실행하려면 시뮬레이션 외부에서 다음 파일을 가져와야 합니다.',
    session: '이 세션의 명령이 시뮬레이션 외부에 있는 다음 파일을 기다리고 있습니다.',
    link: '이 링크는 다른 사이트에 있는 다음 파일을 엽니다.',
  },
  terms:
    '호스트에 IP 주소는 전달되지만 쿠키와 비밀번호는 전달되지 않습니다. 파일은 이 세션과 공유 링크에 저장됩니다. 페이지를 새로 고칠 때까지 이 호스트는 다시 확인하지 않습니다.',
  privacy: '호스트에 IP 주소는 전달되지만 쿠키와 비밀번호는 전달되지 않습니다.',
  received: '{{size}} KB 받음',
  allow: '허용하고 가져오기',
  cancel: '취소',
  close: '닫기',
  retry: '다시 시도',
  failed: '링크를 열 수 없습니다',
  problems: {
    blocked:
      '{{host}}에 연결할 수 없거나, 이 호스트가 다른 사이트의 파일 읽기를 허용하지 않습니다(CORS). 파일을 내려받아 이 페이지에 끌어다 놓으세요.',
    redirect: '{{host}}에서 다른 주소로 리디렉션합니다. 파일을 내려받아 이 페이지에 끌어다 놓으세요.',
    status: '{{host}}의 응답은 HTTP {{status}}입니다. 링크 작성자에게 URL과 파일 공개 여부를 확인해 달라고 요청하세요.',
    busy: '{{host}}에서 이 네트워크의 요청을 제한하고 있습니다(HTTP 429). 몇 분 뒤에 다시 시도하세요.',
    large: '파일이 {{megabytes}} MB보다 큽니다. 파일을 내려받아 이 페이지에 끌어다 놓으세요.',
    timeout: '{{host}}에서 {{seconds}}초 안에 파일을 받지 못했습니다. 연결을 확인하고 다시 시도하세요.',
  },
};
