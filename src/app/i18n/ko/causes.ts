import type { causes as english } from '../en/causes.ts';
import type { Translation } from '../translation.ts';

export const causes: Translation<typeof english> = {
  empty: '원인을 추적하려면 스테이지의 메시지를 클릭하거나 이유 탭에서 “스테이지에서 따라가기”를 선택하세요.',
  chain: '원인 추적',
  step: '{{at}}/{{count}}단계',
  earlier: '원인으로 이동',
  later: '결과로 이동',
  stop: '추적 중지',
  you: '나',
  commit: 'etcd가 {{key}} 저장',
  forgotten: '오래되어 기록에 남아 있지 않습니다. 더 이른 시점부터 다시 실행하면 볼 수 있습니다.',
  spans: '컴포넌트별 스팬',
  spansText_other: '스팬 {{count}}개를 컴포넌트별로 표시합니다. 옆의 목록에서 같은 내용을 텍스트로 볼 수 있습니다.',
  more_other: '이후 스팬 {{count}}개는 표시하지 않습니다. 트레이스를 내보내면 볼 수 있습니다.',
  stations: 'kube-apiserver의 처리 단계',
  station: { authentication: '인증', authorization: '인가', admission: '어드미션', validation: '검증', etcd: '저장' },
  export: '내보내기',
  exportHint: 'ui.perfetto.dev나 chrome://tracing에서 여는 파일',
  exportStory: '이 트레이스',
  exportAll: '기록된 모든 트레이스',
};
