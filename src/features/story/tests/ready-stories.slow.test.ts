import { describe, expect, it, onTestFinished } from 'vitest';
import { memorySessions } from '../../../app/state/session/index.ts';
import { Store } from '../../../app/state/store.ts';
import { questionBefore } from '../page/question.ts';
import { readyStories, type ReadyStory } from '../page/ready.ts';
import { loadStory } from '../page/load.ts';
import { textOf, type LoadedStory } from '../page/build.ts';
import { WorkerHost } from '../../../hosts/worker/worker-host.ts';
import { loadTexts } from '../../../app/i18n/index.ts';
import '../../../../tests/harness/features.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

/** The page's state with a host of its own, without a page and without a worker. */
function opened(): Store {
  const store = new Store({
    saved: memorySessions(),
    nextFrame: (callback) => void setImmediate(callback),
    connect: (listener) => {
      let open = true;
      const workerHost = new WorkerHost({
        post: (message) => open && listener.message(message),
        nowMs: () => performance.now(),
        later: (callback, delayMs) => void setTimeout(() => open && callback(), delayMs),
      });
      return { post: (message) => workerHost.receive(message), close: () => void (open = false) };
    },
  });
  onTestFinished(() => store.session.close());
  return store;
}

/** Starts the story's cluster and has its story remembered, as the page does. */
async function told({ id, subject, session }: ReadyStory): Promise<LoadedStory> {
  const store = opened();
  store.session.start(session, { paused: true });
  await new Promise<void>((resolve) => {
    store.playback.subscribe(({ ready, nowUs }) => ready && nowUs >= session.playheadUs && resolve());
  });
  const about = store.world.byResource
    .keys(subject.slice(0, subject.indexOf('/')))
    .find((key) => key.startsWith(subject))!;
  return loadStory(store, { id, about }, new AbortController().signal);
}

/** All that a listener is told and asked, in order: each spec with the message on which it stands. */
const script = (language: 'en' | 'ko', story: LoadedStory): string[] =>
  story.steps.flatMap((step, at) => {
    const guess = questionBefore(language, story, at);
    const choices = guess?.choices.map(({ text, isRight }) => (isRight ? `[${text}]` : text)).join(' | ');
    const { title, text } = textOf(language, story, step);
    return [
      ...(guess ? [`? ${guess.text} ${choices}`] : []),
      `${step.spec.id} (${step.message.method}): ${title} ${text}`,
    ];
  });

describe('every ready story', () => {
  it.each(readyStories)('$id is told to its end, with a guess before its decisive moment', async (story) => {
    const found = await told(story);
    for (const language of ['en', 'ko'] as const) {
      const said = script(language, found);
      expect(said).toMatchSnapshot(language);
      expect(said.filter((line) => line.startsWith('?'))).toHaveLength(1);
      expect(said.join()).not.toMatch(/undefined|\{\{/);
    }
  });
});

it('a rollout that deletes an old pod at once goes on with the scale-down after the first Ready pod', async () => {
  const story = readyStories.find(({ id }) => id === 'rollout')!;
  const update = story.session.commands.at(-1)!;
  const scale = { ...update, command: { type: 'kubectl', line: 'scale deployment/shop --replicas=6' } } as const;
  const commands = [...story.session.commands.slice(0, -1), scale, { ...update, atUs: update.atUs + 15_000_000 }];
  const lines = script('en', await told({ ...story, session: { ...story.session, commands } })).join('\n');
  expect(lines).toMatch(/\[Immediately\].*scaled down from 5 to 4.*is deleted.*All pods now run/s);
});
