import type { backup as english } from '../en/backup.ts';
import type { Translation } from '../translation.ts';

export const backup: Translation<typeof english> = {
  title: '백업',
  evictable:
    '이 브라우저는 영구 저장소를 허용하지 않아 작업을 삭제할 수 있습니다. Safari는 7일 동안 방문하지 않으면 삭제합니다.',
  persistent: '이 브라우저가 영구 저장소를 허용했으므로 사이트 데이터를 지우기 전까지 작업이 남아 있습니다.',
  contents: '백업 파일 하나에 세션, 슬라이드, 초안, 노트, 레슨 진도, 진행 중인 레슨, 시험, 숙제가 모두 들어갑니다.',
  download: '전체 백업',
  restore: '백업 복원',
  reload: '새로 고침',
  restored_other:
    '항목 {{count}}개를 이 브라우저의 작업에 추가했습니다. 모든 화면에 반영하려면 페이지를 새로 고치세요.',
  differs_other: '항목 {{count}}개는 이 브라우저의 것과 달라 둘 다 보관했습니다. 세션의 “다른 버전”에서 확인하세요.',
  versions: {
    title: '다른 버전',
    text: '백업과 이 브라우저에 서로 다른 버전이 있던 작업입니다. 버전을 바꾸면 페이지를 새로 고치며, 두 버전 모두 보관됩니다.',
    inUse: '사용 중인 버전: {{details}}',
    use: '이 버전 사용',
    failed: '이 브라우저에 변경 사항을 저장하지 못했습니다. 저장 공간을 확보한 뒤 다시 시도하세요.',
  },
  edits: {
    title: '편집기에서 저장하지 않은 내용',
    details_other: '{{count}}개, {{length}}자',
  },
  failed_other:
    '항목 {{count}}개는 손상되었거나 저장하지 못했습니다. 파일을 보관하고, 저장 공간을 확보한 뒤 다시 시도하세요.',
  nothingNew: '백업에 있는 항목이 모두 이 브라우저에 이미 있습니다.',
  empty: '{{file}} 파일이 비어 있습니다. “전체 백업”으로 저장한 파일을 선택하세요.',
  invalid: '{{file}} 파일은 손상되었거나 백업이 아닙니다. “전체 백업”으로 저장한 파일을 선택하세요.',
  newer: '{{file}} 파일을 열려면 더 새로운 버전의 Kubeglass가 필요합니다. 페이지를 새로 고쳐 업데이트하세요.',
  incomplete: '저장된 세션을 읽지 못해 이 백업에 빠진 세션이 있을 수 있습니다. 나중에 다시 시도하세요.',
  error: '문제가 발생했습니다: {{message}}',
};
