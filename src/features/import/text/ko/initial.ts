import type { Translation } from '../../../../app/i18n/translation.ts';
import type { importMenu as english } from '../en/initial.ts';

export const importMenu: Translation<typeof english> = {
  scenario: '내 앱 가져오기 …',
  yaml: '내 YAML 실행해 보기',
  next: '내 YAML',
  copiedFiles: '앱으로 가져오기',
  palette: '내 앱이나 클러스터 덤프 가져오기',
};
