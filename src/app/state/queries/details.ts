import type { ComponentDetails } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';

/** Queries a process for details on a topic. Returns null if it has none or is a different component. */
export async function detailsOf<
  Component extends keyof ComponentDetails,
  Topic extends keyof ComponentDetails[Component] & string,
>(
  session: Store['session'],
  component: Component,
  actor: string,
  topic: Topic,
): Promise<ComponentDetails[Component][Topic] | null> {
  if (!actor.endsWith(`/${component}`)) return null;
  const { details } = await session.ask({ about: 'details', actor, topic });
  return details as ComponentDetails[Component][Topic] | null;
}
