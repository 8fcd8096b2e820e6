import type { Translation } from '../../../../app/i18n/translation.ts';
import type { lessonPicker as english } from '../en/picker.ts';

export const lessonPicker: Translation<typeof english> = {
  search: '레슨 검색',
  chapter: '챕터',
  all: '모든 챕터',
  tour: '둘러보기',
  challenges: '도전 과제',
  list: '레슨',
  none: '일치하는 레슨이 없습니다. 검색어나 챕터를 바꿔 보세요.',
  preview: '미리 보기',
  try: '새 탭에서 해 보기',
  failed: '단계를 내려받지 못했습니다. 연결을 확인하고 페이지를 새로 고치세요.',
};
