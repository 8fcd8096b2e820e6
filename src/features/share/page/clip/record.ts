import type { ViewName } from '../../../../protocol/teaching/views.ts';
import { captionOf } from '../../../../app/guide/status/caption.ts';
import { sceneOf, textOf } from '../../../story/page/build.ts';
import { loadStory } from '../../../story/page/load.ts';
import { formatVirtual, translate, type Language } from '../../../../app/i18n/index.ts';
import { store, type StoryRef } from '../../../../app/state/index.ts';
import { imageOf, stageElement, textOfStage } from '../../../../app/export/picture.ts';
import { noteMoment } from '../../../../app/export/note-moment.ts';
import { settleStage, withStage } from '../../../../app/export/settle.ts';
import { FrameCanvas } from './frame-canvas.ts';
import { durationMs, framesOfRange, framesOfStory, type Caption, type Frame } from './frames.ts';
import { GifWriter } from '../../../../app/export/gif.ts';
import type { TimeRange } from './range.ts';

const MAX_MEGABYTES = 15;

interface RecordOptions {
  readonly view: ViewName;
  readonly language: Language;
  readonly signal: AbortSignal;
  readonly onProgress: (frame: number, total: number) => void;
}

interface Clip {
  readonly gif: Blob;
  /** The text of its frames and captions. */
  readonly texts: readonly string[];
}

/** Records a time range or a story as a GIF, by showing each frame on the stage. Then restores the moment and view. */
export const recordClip = (source: TimeRange | StoryRef, options: RecordOptions): Promise<Clip> =>
  withStage(options.view, options.signal, () => record(source, options));

async function record(source: TimeRange | StoryRef, options: RecordOptions): Promise<Clip> {
  const { language, signal, onProgress } = options;
  const t = translate('clip', language);
  const frames = await framesOf(source, options);
  if (frames.length === 0) throw new Error(t('errors.noStory'));
  const canvas = new FrameCanvas(stageElement());
  const gif = new GifWriter();
  const goBack = noteMoment();
  const texts = new Set<string>();
  let read: Caption | undefined;
  try {
    for (const [index, frame] of frames.entries()) {
      signal.throwIfAborted();
      onProgress(index + 1, frames.length);
      await show(frame, signal);
      const caption = frame.step?.caption ?? captionOf(store(), frame.mark, language, frames[0]!.atUs);
      const clock = formatVirtual(frame.atUs) + (frame.pace === 'wait' ? ` ▸▸ ${t('fastForward')}` : '');
      texts.add(textOfStage()).add(`${caption.title} ${caption.text ?? ''}`);
      const pixels = canvas.draw(await imageOf(stageElement()), clock, caption, (index + 1) / frames.length);
      const unread = [caption.title, caption.text].filter((text) => text !== read?.title && text !== read?.text);
      gif.add(pixels, durationMs(frame, unread.join(' ')));
      if (frame.pace === 'hold') read = caption;
      if (gif.bytes > MAX_MEGABYTES * 1_000_000) throw new Error(t('errors.tooLarge', { size: MAX_MEGABYTES }));
    }
    signal.throwIfAborted();
    return { gif: gif.finish(), texts: [...texts] };
  } finally {
    await goBack();
  }
}

async function framesOf(source: TimeRange | StoryRef, { language, signal }: RecordOptions): Promise<Frame[]> {
  if ('fromUs' in source) return framesOfRange(source, store().marks.between(source.fromUs, source.toUs));
  const story = await loadStory(store(), source, signal);
  return framesOfStory(
    story.steps.map((step) => ({
      scene: sceneOf(story, step),
      caption: textOf(language, story, step),
      flies: step.spec.within === undefined,
    })),
  );
}

/** Shows a frame on the stage and waits until the stage has caught up. */
async function show({ atUs, step }: Frame, signal: AbortSignal): Promise<void> {
  // Seeking to the present would restart the clock.
  store().seek(Math.min(atUs, store().playback.getState().nowUs - 1));
  store().storyPlayer.state.setState({ scene: step?.scene ?? null });
  await settleStage(signal);
}
