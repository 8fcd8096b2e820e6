import type * as english from '../en/terminal-dialogs.ts';
import type { Translation } from '../translation.ts';

export const textEditor: Translation<typeof english.textEditor> = {
  title: '편집',
  titleWithFile: '{{file}} 편집',
  label: '내용',
  save: '저장하고 닫기',
  discard: '변경 취소',
  viKeys: 'vi 키',
  command: 'vi 명령',
  modes: { normal: '일반 모드', insert: '입력 모드', visual: '비주얼 모드', replace: '바꾸기 모드' },
  help: {
    off: 'Ctrl+Enter를 누르면 저장하고 닫습니다. 편집기에서 나가려면 Esc를 누른 뒤 Tab을 누르세요.',
    normal: 'i는 입력, :wq는 저장하고 닫기, :q!는 변경 취소, Tab은 편집기에서 나가기입니다.',
    insert: ':wq 같은 명령을 입력하려면 Esc를 누르세요.',
    visual: 'y는 복사, d는 삭제, Esc는 선택 해제입니다.',
    replace: '입력하면 기존 내용을 덮어씁니다. 끝내려면 Esc를 누르세요.',
  },
  folded_other: '⋯ {{count}}줄',
  written: '{{file}} 파일을 저장했습니다.',
  restored: '저장하지 않은 변경 사항을 복원했습니다.',
  writtenForKubectl: '저장했습니다. 편집기를 닫으면 kubectl이 적용합니다.',
  invalidPattern: '패턴이 올바르지 않거나 지원하지 않는 Vim 문법을 사용합니다.',
  unsaved: '저장하지 않은 변경이 있습니다. 저장하고 닫으려면 :wq를, 변경을 취소하려면 :q!를 입력하세요.',
  failed: '저장하지 못했습니다({{reason}}). 편집기를 닫기 전에 내용을 복사해 두세요.',
  options: '이 편집기에서 쓸 수 있는 옵션은 paste, et, ai, nu, ts=N, sw=N, sts=N입니다.',
  noArguments: '다른 이름으로 저장하거나 일부만 저장할 수 없습니다. :w로 저장한 뒤 터미널에서 cp를 사용하세요.',
};

export const homeFiles: Translation<typeof english.homeFiles> = {
  title: '터미널로 파일 복사',
  intro: '폴더나 파일을 선택하거나 여기에 끌어다 놓으세요. 홈 디렉터리(~)에 복사만 하고 적용하지는 않습니다.',
  limits:
    '텍스트 파일과 .tgz 파일만 복사하며, 파일당 {{fileMb}}MB, 한 번에 {{files}}개 또는 {{totalMb}}MB까지 가능합니다. 매니페스트, 차트, 스크립트를 먼저 복사합니다. 복사한 파일은 세션에 저장되므로 공유 링크에도 포함됩니다.',
  chooseFolder: '폴더 선택',
  chooseFiles: '파일 선택',
  reading: '파일을 읽는 중… ({{done}}개 완료)',
  copying: '파일을 복사하는 중…',
  cancel: '취소',
  close: '닫기',
  undo: '실행 취소',
  lesson:
    '{{file}} 파일은 레슨입니다. 시작하려면 레슨 목록 아래의 “레슨 열기”를 선택하거나 클러스터 그림에 끌어다 놓으세요.',
  undone: '복사를 취소했습니다. 홈 디렉터리가 이전 상태로 돌아갔습니다.',
  cannotUndo: '복사한 뒤에 다른 명령이 실행되었습니다. 타임라인의 실행 취소로 명령을 하나씩 되돌리세요.',
  copiedOne: '홈 디렉터리(~)에 파일 1개를 복사했습니다. 클러스터에는 아무것도 적용하지 않았습니다.',
  copied: '홈 디렉터리(~)에 파일 {{number}}개를 복사했습니다. 클러스터에는 아무것도 적용하지 않았습니다.',
  nothing: '복사한 파일이 없습니다.',
  empty: '폴더에 파일이 없습니다.',
  failed: '복사하지 못했습니다({{reason}}).',
  tooManyEntries: '파일과 폴더가 {{entries}}개를 넘어 복사하지 않았습니다. 더 작은 폴더를 선택하세요.',
  groups: {
    overwritten: '덮어쓴 파일({{number}})',
    skipped: '건너뛴 항목({{number}})',
    created: '새 파일({{number}})',
    unchanged: '이미 있는 파일({{number}})',
  },
  reasons: {
    ignored: '버전 관리 데이터 또는 설치된 패키지',
    large: '{{fileMb}}MB 초과',
    full: '{{files}}개 또는 {{totalMb}}MB 제한 초과',
    unreadable: '브라우저가 읽지 못함',
  },
  applyQuestion: '지금 매니페스트를 적용할까요?',
  manifest: '적용할 매니페스트',
  apply: '이 파일 적용',
  openTerminal: '터미널 열기',
};
