// The shops of a rehearsal. Only their answers are scripted: the cluster decides what becomes of them.
import type { RoundId, ShopSettings } from '../../../../protocol/host/class-shops.ts';

export const COMPUTER_PLAYERS = Array.from({ length: 30 }, (_, index) => ({
  id: `computer-${index + 1}`,
  name: `Bot ${index + 1}`,
  isComputer: true,
}));

type Change = Partial<ShopSettings>;

const ANSWERS: Readonly<Record<RoundId, { readonly good: readonly Change[]; readonly tempting: readonly Change[] }>> = {
  power: { good: [{ shop: 2, cart: 2 }], tempting: [{ shop: 3 }, { shop: 3 }, { shop: 2 }, {}] },
  release: {
    good: [{ shop: 2, cart: 2, readiness: true }, { readiness: true, liveness: true }],
    tempting: [{ liveness: true }, { liveness: true }, { shop: 3, cart: 3 }, {}],
  },
  load: {
    good: [{ shop: 4, cart: 2 }, { autoscaler: true }, { cpu: 200 }],
    tempting: [{ shop: 3, cart: 3 }, { cart: 4 }, { shop: 3, cart: 3 }, {}],
  },
};

/** What the player with this index does in a try. Two in five are right at first, and two more with each try. */
export function computerMove(round: RoundId, attempt: number, index: number): { change: Change; predictsUp: boolean } {
  const { good, tempting } = ANSWERS[round];
  const rightFrom = 1 + Math.floor(((index * 3) % 5) / 2);
  const predictsUp = attempt >= rightFrom || index % 4 !== 3;
  if (attempt > 1) return { change: attempt === rightFrom ? good[0]! : {}, predictsUp };
  const answers = rightFrom === 1 ? good : tempting;
  return { change: answers[index % answers.length]!, predictsUp };
}
