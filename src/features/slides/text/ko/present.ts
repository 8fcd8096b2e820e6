import type { Translation } from '../../../../app/i18n/translation.ts';
import type { present as english } from '../en/present.ts';

export const present: Translation<typeof english> = {
  region: '발표 중',
  stop: '발표 끝내기',
  spotlight: '스포트라이트',
  code: 'QR 코드',
  notes: '두 번째 창에 노트',
  laser: '레이저 포인터',
};
