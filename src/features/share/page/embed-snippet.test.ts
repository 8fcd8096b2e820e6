import { expect, test } from 'vitest';
import { embedSnippet, type FrameOptions } from './embed-snippet.ts';

const plain: FrameOptions = { form: 'iframe', size: 'medium', language: '', theme: '', parts: [] };
const page = 'https://a.example/k/?lang=ko&token=secret#at=3';

test('what the page says of itself is left out, and a title cannot end its attribute', () => {
  expect(embedSnippet(page, { lesson: 'x' }, 'Say "<pod>" & go', plain)).toBe(
    '<iframe src="https://a.example/k/?embed=1#lesson=x" width="960" height="600" title="Say &quot;&lt;pod>&quot; &amp; go" style="max-width: 100%" loading="lazy"></iframe>',
  );
});

test('the element says the same by its attributes', () => {
  const wishes: FrameOptions = { ...plain, form: 'element', language: 'ko', parts: ['time', 'terminal'] };
  expect(embedSnippet(page, { story: 'birth' }, 'How a pod is born', wishes)).toBe(
    `<script src="https://a.example/k/stage.js"></script>
<kubeglass-stage story="birth" show="time terminal" lang="ko" width="960" height="600" title="How a pod is born"></kubeglass-stage>`,
  );
});
