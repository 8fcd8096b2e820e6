/** Why a file isn't clean text, and the first line that shows it, from 1. */
export interface TextProblem {
  readonly cause: 'invalidBytes' | 'nul' | 'extraMark';
  readonly line: number;
}

type Messages = Readonly<Record<TextProblem['cause'], (line: number | string) => string>>;

/** These aren't in src/app/i18n, because the commands print them too. */
export const textProblemMessages: Readonly<Record<'en' | 'ko', Messages>> = {
  en: {
    invalidBytes: (line) =>
      `Line ${line} isn't UTF-8 text. If the file is text, save it as UTF-8. If it's an archive, unpack it.`,
    nul: (line) =>
      `Line ${line} has NUL characters, so the file is binary, or UTF-16 without a byte order mark. If it's text, save it as UTF-8. If it's an archive, unpack it.`,
    extraMark: (line) =>
      `Line ${line} starts with a second byte order mark (U+FEFF, an invisible character), as when two files are joined. Delete the line and type it again.`,
  },
  ko: {
    invalidBytes: (line) =>
      `${line}번째 줄이 UTF-8 텍스트가 아닙니다. 텍스트 파일이면 UTF-8로 저장하고, 압축 파일이면 압축을 푸세요.`,
    nul: (line) =>
      `${line}번째 줄에 NUL 문자가 있습니다. 바이너리 파일이거나 바이트 순서 표시(BOM)가 없는 UTF-16 파일입니다. 텍스트 파일이면 UTF-8로 저장하고, 압축 파일이면 압축을 푸세요.`,
    extraMark: (line) =>
      `${line}번째 줄이 두 번째 바이트 순서 표시(BOM, 보이지 않는 U+FEFF 문자)로 시작합니다. 파일 두 개를 이어 붙이면 생길 수 있습니다. 그 줄을 지우고 다시 입력하세요.`,
  },
};

/** It follows the file's name. */
export const textProblemMessage = ({ cause, line }: TextProblem, language: 'en' | 'ko' = 'en'): string =>
  textProblemMessages[language][cause](line);
