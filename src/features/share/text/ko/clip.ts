import type { clip as english } from '../en/clip.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const clip: Translation<typeof english> = {
  title: '클립 녹화(GIF)',
  text: '스테이지를 자막이 있는 반복 재생 GIF로 저장합니다. 결정이 내려질 때마다 잠시 멈추고, 대기 시간은 빨리 감습니다.',
  source: '녹화 대상',
  story: '지금 따라가는 과정',
  range: '시간 범위',
  from: '시작',
  to: '끝',
  record: '녹화',
  cancel: '취소',
  preparing: '준비 중…',
  progress: '프레임 녹화 중({{frame}}/{{total}})',
  saved: '{{name}} 파일을 저장했습니다({{size}} KB).',
  canceled: '녹화를 취소했습니다.',
  fastForward: '빨리 감기',
  errors: {
    format: '{{field}} 필드에 00:01:30 형식의 시각이나 초 단위 숫자를 입력하세요.',
    tooEarly: '기록은 {{earliest}}부터 남아 있습니다. 그 이후의 시각을 입력하세요.',
    future: '시뮬레이션은 {{now}}까지만 진행되었습니다. {{field}} 필드에 더 이른 시각을 입력하세요.',
    order: '끝 시각은 시작 시각보다 늦어야 합니다.',
    failed: '클립을 녹화하지 못했습니다. {{message}}',
    noStory: '이 과정에는 단계가 없습니다. 대신 시간 범위를 녹화하세요.',
    tooLarge: '파일이 {{size}} MB를 넘습니다. 시간 범위를 줄이거나 창을 작게 만드세요.',
  },
};
