// Runs in kubeglass.html, which stores the page's and the simulation's scripts as gzip in Base64.
import type { WorkerName } from '../../src/protocol/index.ts';

/** Rejects if the element is missing or cut short, because gzip ends with a checksum. */
async function unpack(id: string): Promise<Response> {
  const binary = atob(document.getElementById(id)!.textContent);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'content-type': 'text/javascript' } });
}

/** The worker compiles its code while the main thread unpacks and compiles the page's. */
async function prepareWorker(): Promise<void> {
  const kubeglassWorkerUrl = URL.createObjectURL(await (await unpack('packed-worker')).blob());
  Object.assign(window, { kubeglassWorkerUrl });
  const query = new URLSearchParams(location.search);
  if (query.has('manual') || query.has('notes')) return;
  const name = document.documentElement.dataset['picture'] === 'hidden' ? '' : ('first visit' satisfies WorkerName);
  const kubeglassWorker = new Worker(kubeglassWorkerUrl, { name });
  // The page's own worker will fail too and report the error.
  kubeglassWorker.onerror = () => Object.assign(window, { kubeglassWorker: undefined });
  Object.assign(window, { kubeglassWorker });
}

async function start(): Promise<void> {
  const [, text] = await Promise.all([prepareWorker(), unpack('packed-page').then((page) => page.text())]);
  // The Content Security Policy allows this text by its hash.
  const script = Object.assign(document.createElement('script'), { type: 'module', text });
  document.body.append(script);
  script.remove();
}

function explainDamage(): void {
  document.body.replaceChildren(document.querySelector<HTMLTemplateElement>('#damaged')!.content);
}

addEventListener('DOMContentLoaded', () => void start().catch(explainDamage));
