import { createInstance } from 'i18next';
import markdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { shop } from '../../../protocol/index.ts';
import { drillReport as korean } from '../text/ko/report.ts';
import { type Say, sayInEnglish } from '../logic/english.ts';
import { markdownOf } from '../logic/markdown.ts';
import type { DrillResults, Fix } from '../logic/types.ts';

const options = { lng: 'ko', resources: { ko: { translation: korean } }, interpolation: { escapeValue: false } };
const sayInKorean = (await createInstance(options).init()) as Say;

/** Returns a report that has the text wherever a user's text can be. */
function reportWith(text: string, say: Say = sayInEnglish): string {
  const workload = `shop/Deployment/${text}`;
  const pending = [{ workload, count: 1, state: 'starting', message: text } as const];
  const harm = { verdict: 'outage', seconds: 9, isLasting: false, run: 0, atUs: 0 } as const;
  const fix: Fix = { kind: 'replicas', before: '', after: `${text}\n`, commands: [{ type: 'kubectl', line: text }] };
  const quiet = { workloads: {}, services: {}, pending: [], findings: [], runs: [], startUs: 0, atUs: 0 };
  const results: DrillResults = {
    plan: {
      failures: [],
      onlyNodes: {},
      workloads: { [workload]: [] },
      services: {},
      notReady: pending,
      notTested: [{ object: workload, reason: 'custom' }],
    },
    outcomes: [
      { ...quiet, kind: 'node', target: text },
      {
        ...quiet,
        kind: 'drain',
        target: text,
        workloads: { [workload]: { before: 1, least: 0, after: 1, harm } },
        pending,
        blocked: { pods: [text], budgets: [text] },
        dataLoss: [{ workload, image: text, storage: 'emptyDir', volume: text, path: text, pods: 1, before: 1 }],
        findings: [
          {
            cause: 'one-replica',
            object: workload,
            workload,
            services: [],
            obstacle: { kind: 'database', detail: text },
          },
        ],
      },
    ],
    advice: [{ workloads: [workload], fix, before: 2, least: 1, remaining: [] }],
  };
  return markdownOf(say, shop, results, { summary: 'Failed', reasons: [text], preformatted: [[text]] });
}

const parser = markdownIt({ html: true, linkify: true });
const tokensOf = (markdown: string) => parser.parse(markdown, {}).flatMap((token) => token.children ?? token);
const markupOf = (markdown: string): string[] =>
  tokensOf(markdown).flatMap(({ type }) => (type === 'text' ? [] : type));
const countIn = (markdown: string, text: string): number =>
  tokensOf(markdown).reduce(
    (sum, { type, content }) => sum + (type === 'fence' ? 0 : content.split(text).length - 1),
    0,
  );

test.each([
  '<img src=x onerror=alert(1)>',
  '</details><!-- x',
  'a\n\n# Heading\r- item',
  '# Heading',
  '> quote',
  '- item',
  '+ item',
  '12. item',
  '    indented',
  '[link](http://example.invalid) ![image](x)',
  'https://example.invalid www.example.invalid',
  'a | b \\| c',
  '**bold** _emphasis_ __strong__ ~~gone~~',
  'a`b``c',
  '`x`',
  'x\n```\n<b>\n````\n<b>',
  '~~~ &amp; \\',
])('case %# stays text in both languages', (text) => {
  for (const say of [sayInEnglish, sayInKorean]) {
    const [plain, report] = [reportWith('PLAIN', say), reportWith(text, say)];
    if (say === sayInEnglish) expect(markupOf(report)).toEqual(markupOf(plain));
    else expect(new Set(markupOf(report))).toEqual(new Set(markupOf(plain)));
    expect(countIn(report, text.replace(/\s+/g, ' ').trim())).toBe(countIn(plain, 'PLAIN'));
  }
});

test.each(['registry.example/my_app:1.2', '/var/lib/data (old)', '데이터'])('%j needs no escapes', (text) => {
  expect(reportWith(text)).toBe(reportWith('PLAIN').replaceAll('PLAIN', text));
});
