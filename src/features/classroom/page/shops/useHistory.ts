import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { ShopsMoment, ShopsView } from '../../../../protocol/host/class-shops.ts';
import { store } from '../../../../app/state/index.ts';
import { askServer } from '../server-request.ts';

/** The moments of the failure, once it's over. They're fetched again after a lost connection. */
export function useHistory({ phase }: ShopsView): readonly ShopsMoment[] {
  const [moments, setMoments] = useState<readonly ShopsMoment[]>([]);
  const connection = useStore(store().options.feed!, (facts) => facts.connection);
  useEffect(() => {
    if (phase === 'result')
      void askServer('GET', 'class/shops/history').then(
        ({ ok, body }) => ok && setMoments(body['moments'] as ShopsMoment[]),
      );
  }, [phase, connection]);
  return phase === 'result' ? moments : [];
}
