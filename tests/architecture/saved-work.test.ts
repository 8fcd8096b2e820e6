// Storage and exports each have one mechanism. tests/page/saved-items.test.tsx and exports.test.tsx check its guards.
import { expect, test } from 'vitest';
import { featureRules } from './feature-rules.ts';
import { isTest, read, sourceFiles } from './sources.ts';

const withoutComments = (code: string): string => code.replace(/\/\*[^]*?\*\/|(?<=^|\s)\/\/.*/gm, '');

const pageCode = sourceFiles()
  .filter((file) => !/^(simulation|hosts\/node|library|yaml|features\/\w+\/(command|server|text))\//.test(file))
  .filter((file) => !isTest(file) && !file.startsWith('app/i18n/'))
  .map((file) => ({ file, code: withoutComments(read(file)) }));

interface Rule {
  /** What to use instead. */
  readonly use: string;
  readonly pattern: RegExp;
  /** A feature lists its own files under `mayUse` in its architecture.json. */
  readonly onlyIn: readonly string[];
}

const rules: Readonly<Record<string, Rule>> = {
  'Web Storage': {
    use: 'StoredWork for work, or keep and kept, with a key from storage-keys.ts',
    pattern: /\b(local|session)Storage\b/,
    onlyIn: ['app/state/storage/local-storage.ts', 'app/state/session/session-storage.ts'],
  },
  'IndexedDB, cookies, caches and files': {
    use: 'SavedSessions or StoredWork',
    pattern: /\bindexedDB\b|'idb'|zustand\/middleware|document\.cookie|cookieStore|\bcaches\.|\.getDirectory\(/,
    onlyIn: ['app/state/session/session-storage.ts'],
  },
  'the line editor, which uses localStorage': {
    use: 'createLineEditor',
    pattern: /'xterm-readline/,
    onlyIn: ['app/panels/terminal/line-editor.ts'],
  },
  'writing any key': {
    use: 'StoredWork or keep',
    pattern: /\bwriteItem\b/,
    onlyIn: ['app/state/storage/local-storage.ts', 'app/state/storage/stored-work.ts'],
  },
  'writing work without the guard': {
    use: 'StoredWork',
    pattern: /\bwriteWork\b/,
    // An earlier draft or another version has a new key, and a restore merges.
    onlyIn: [
      'app/shell/sessions/backup-file.ts',
      'app/state/storage/other-versions.ts',
      'app/state/storage/draft.ts',
      'app/state/storage/stored-work.ts',
    ],
  },
  downloads: {
    use: 'exportFile',
    pattern: /createObjectURL|showSaveFilePicker|navigator\.share|\.download =|\sdownload=|createElement\('a'\)/,
    onlyIn: [
      // Kubeglass itself as a single file.
      'app/shell/TopBar.tsx',
      'app/ui/save-file.ts',
    ],
  },
  'unchecked downloads': {
    use: 'exportFile',
    pattern: /\bsaveFile\b/,
    onlyIn: ['app/export/exports.ts', 'app/ui/save-file.ts'],
  },
  'the clipboard': {
    use: 'exportLink or copyText',
    pattern: /navigator\.clipboard|execCommand/,
    onlyIn: ['app/ui/copy-text.ts'],
  },
  encoders: {
    use: 'one of the existing kinds of link, or add the new one to the next rule and to tests/exports.tsx',
    pattern: /\b(packText|toBase64url|toBase64|btoa|deflateSync|zlibSync|gzipSync|CompressionStream)\b/,
    onlyIn: [
      'app/export/imported-values.ts',
      // It encodes only the page's own fonts.
      'app/export/svg/typefaces.ts',
      'app/state/session/share-link.ts',
      'protocol/text/packed-text.ts',
    ],
  },
  links: {
    use: 'exportLink, CheckedLink or useShareLink, and list the link in tests/exports.tsx',
    pattern: /(?<!function )\b(shareLink|lessonLink|handInLink|questionAddress)\(/,
    onlyIn: ['app/export/share-address.ts'],
  },
};

test.each(Object.entries(rules))('only the listed files use %s', (rule, { use, pattern, onlyIn }) => {
  const inFeatures = [...featureRules].flatMap(([name, { mayUse }]) =>
    Object.keys(mayUse?.[rule] ?? {}).map((file) => `features/${name}/${file}`),
  );
  const users = pageCode.filter(({ code }) => pattern.test(code)).map(({ file }) => file);
  expect(users, `Use ${use}`).toEqual([...onlyIn, ...inFeatures].sort());
});
