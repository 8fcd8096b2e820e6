import { onTestFinished, vi } from 'vitest';

type Answers = Readonly<Record<string, Readonly<Record<string, string>>>>;

const embeddable: Answers = { '/': { 'content-security-policy': 'frame-ancestors https://course.example' } };

/** Until the test ends, the page's host answers these paths with these headers, and all others with 404. */
export function stubHost(answers: Answers = embeddable): void {
  const spy = vi.spyOn(globalThis, 'fetch').mockImplementation(async (path) => {
    const headers = answers[path as string];
    return new Response(null, headers ? { headers } : { status: 404 });
  });
  onTestFinished(() => spy.mockRestore());
}
