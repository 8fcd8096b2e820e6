// The articles' only script. Selecting a figure replaces its still with the app, which plays up to that moment.

/** In CSS pixels. */
const [TIME_BAR_HEIGHT, DEFAULT_STAGE_HEIGHT] = [56, 560];

/** The figure that is running. Each one has a simulation of its own, so only one runs at a time. */
let running: { readonly figure: Element; readonly stop: () => void } | undefined;

function start(figure: Element, button: HTMLAnchorElement): void {
  const { starting = '', stop: stopLabel = '', title = '' } = button.dataset;
  const label = button.textContent;
  const still = [...figure.querySelectorAll<HTMLElement>('.still')].find(({ offsetHeight }) => offsetHeight > 0);
  const url = new URL(button.href);
  const theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  url.search += `&embed=1&guide=0&show=time&theme=${theme}`;
  // A link to a lesson's goal would open the whole lesson.
  url.hash = url.hash.replace('&lesson=', '&slides=');
  const frame = Object.assign(document.createElement('iframe'), { src: url.href, title });
  frame.height = String(Number(still?.dataset['height'] ?? DEFAULT_STAGE_HEIGHT) + TIME_BAR_HEIGHT);
  // A host that forbids frames leaves an error page in it. The step then opens as it does without this script.
  frame.addEventListener('load', () => void (frame.contentDocument ?? location.assign(button.href)));
  const onMessage = ({ source, data }: MessageEvent<{ kubeglass?: string } | null>): void => {
    if (source !== frame.contentWindow || data?.kubeglass !== 'ready') return;
    figure.classList.add('figure--live');
    button.textContent = stopLabel;
    frame.scrollIntoView({ block: 'nearest' });
  };
  addEventListener('message', onMessage);
  button.textContent = starting;
  figure.prepend(frame);
  running = {
    figure,
    stop() {
      removeEventListener('message', onMessage);
      frame.remove();
      figure.classList.remove('figure--live');
      button.textContent = label;
      running = undefined;
    },
  };
}

document.addEventListener('click', (event) => {
  // Readers try to select a choice.
  (event.target as Element).closest('.question li')?.closest('div')!.querySelector('details')!.setAttribute('open', '');
  const pressed = (event.target as Element).closest('.still, .play');
  // With these keys, the link opens in another tab or window.
  if (!pressed || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const figure = pressed.closest('figure')!;
  const wasRunning = running?.figure === figure;
  // A second click on a still that is starting doesn't mean to cancel.
  if (wasRunning && pressed.matches('.still')) return;
  running?.stop();
  if (!wasRunning) start(figure, figure.querySelector('.play')!);
});

// Paper can't be unfolded.
addEventListener('beforeprint', () => {
  const folded = [...document.querySelectorAll<HTMLDetailsElement>('details:not([open])')];
  for (const details of folded) details.open = true;
  addEventListener('afterprint', () => folded.forEach((details) => (details.open = false)), { once: true });
});

export {};
