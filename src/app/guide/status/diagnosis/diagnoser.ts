// Says why requests fail or pods are in trouble. It loads with its text when `hasTrouble` first finds something.
import { translate, type Language } from '../../../i18n/index.ts';
import { currentNamespace, isChange, store } from '../../../state/index.ts';
import { hasQueues } from '../../../state/traffic.ts';
import type { Block } from '../../document/model.ts';
import { isOthers } from '../class-facts.ts';
import type { StatusFacts } from '../facts.ts';
import { headlineOf, type Headline } from '../headline.ts';
import { isOverloadEffect, loadStatus } from '../load/load-status.ts';
import { diagnose, type Problem } from './diagnose.ts';
import { explain, type Explanation } from './explain.ts';
import { Follower } from './follow.ts';
import { courses, offersOf, othersOf } from './offers.tsx';

/** What the diagnosis adds to the status. */
export interface Diagnosis {
  /** Replaces the status's own headline. */
  readonly headline?: Headline | undefined;
  readonly blocks: readonly Block[];
  /** Whether the headline is about something that a stand-in wouldn't fix. The blocks then come before that offer. */
  readonly comesFirst?: boolean;
  /** Whether to leave out the menu of other things to do. */
  readonly isUrgent?: boolean;
}

/** Everything in a problem that its explanation can mention. */
const namesIn = ({ signs: { key, values, detail }, requests, because }: Problem): string =>
  JSON.stringify([key, values, detail, requests, because && namesIn(because)]);

/** A challenge's cluster stays open after its lesson is closed, and finding the cause is the challenge. */
const isChallengeOpen = (): boolean => courses().some(({ isChallenge }) => isChallenge(store().session.file));

/** The problems at the time of the facts, the most important first. */
export async function explanationsOf(facts: StatusFacts, language: Language): Promise<Explanation[]> {
  if (isChallengeOpen()) return [];
  return (await diagnose(store(), facts))
    .filter((problem) => !store().isInClass || !isOthers(namesIn(problem), currentNamespace()))
    .map((problem) => explain(problem, { store: store(), facts, language }));
}

/** Whether the status has something to say that matters more than a problem that harms nothing right now. */
function hasNews(facts: StatusFacts, language: Language): boolean {
  const { topic } = headlineOf(facts, language);
  if (topic !== 'news') return topic !== 'summary' && topic !== 'past';
  const { news, returned } = facts;
  // What the kubelet does about a crash is part of that problem, and a read may be the command that was offered.
  return !!returned || (news !== undefined && isChange(news) && !/^kubelet\.|^crash-container/.test(news.method));
}

/** Puts the leading problem, or the `chosen` one, in the headline, and lists the others. */
export function diagnosisOf(
  all: readonly Explanation[],
  facts: StatusFacts,
  language: Language,
  chosen: { readonly id?: string | undefined; readonly choose: (id: string) => void },
): Diagnosis | undefined {
  const picked = all.find(({ id }) => id === chosen.id);
  const load = !picked && !isChallengeOpen() && loadStatus(all, facts, language);
  if (load) {
    const rest = all.filter((problem) => !isOverloadEffect(problem));
    return { ...load, blocks: [...load.blocks, ...othersOf(rest, chosen.choose, language)], comesFirst: true };
  }
  const first = picked ?? all[0];
  if (!first) return undefined;
  const isFailing = facts.users === 'failing' || facts.users === 'down';
  const yields = !picked && first.isQuiet && !isFailing && hasNews(facts, language);
  const lead = yields ? all.find(({ hasTimeline }) => hasTimeline) : first;
  const others = othersOf(
    all.filter((other) => other !== lead),
    chosen.choose,
    language,
  );
  if (!lead) return { blocks: others };
  const eyebrow = translate('diagnosis', language)(facts.isPast ? 'eyebrowPast' : 'eyebrow');
  return {
    headline: lead.hasTimeline ? undefined : { topic: 'problem', eyebrow, title: lead.title, text: lead.text },
    blocks: offersOf(lead, others, facts, language),
    comesFirst:
      !lead.hasTimeline && !lead.isOwnLimit && (lead.cause !== 'image' || !!lead.undo) && lead.cause !== 'unknownImage',
  };
}

/** Keeps a diagnosis up to date. It runs one at a time, because each may have to wait for the host. */
export class Diagnoser {
  private readonly show: (diagnosis: Diagnosis | undefined) => void;
  private readonly follower: Follower;
  private wanted: readonly [StatusFacts, Language] | undefined;
  private isRunning = false;
  /** The problem that the user picked, until another one takes the lead. */
  private chosen: { readonly id: string; readonly over: string | undefined } | undefined;

  constructor(show: Diagnoser['show'], viewChangedMs: () => number) {
    this.show = show;
    this.follower = new Follower(viewChangedMs);
  }

  /** Without facts, there is no trouble. */
  update(facts: StatusFacts | undefined, language: Language): void {
    this.wanted = facts && [facts, language];
    if (facts) return void this.run();
    this.follower.follow([]);
    this.show(undefined);
  }

  private async run(): Promise<void> {
    const { wanted } = this;
    if (this.isRunning || !wanted) return;
    this.isRunning = true;
    const all = await explanationsOf(...wanted).finally(() => (this.isRunning = false));
    if (!this.wanted) return;
    if (this.chosen?.over !== all[0]?.id) this.chosen = undefined;
    const publish = (): Diagnosis | undefined => {
      const diagnosis = diagnosisOf(all, ...wanted, { id: this.chosen?.id, choose });
      this.show(diagnosis);
      return diagnosis;
    };
    const choose = (id: string): void => {
      this.chosen = { id, over: all[0]?.id };
      publish();
    };
    // The Cluster view already shows an overload, and has the slider.
    const isAboutLoad = publish()?.headline?.topic === 'load' || hasQueues(store().world);
    this.follower.follow(isAboutLoad ? [] : all);
    if (this.wanted !== wanted) await this.run();
  }
}
