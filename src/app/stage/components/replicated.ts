// What only a cluster with several control planes or etcd members draws. It loads as one chunk.
import './replicated.css';

export { EtcdGroup, Quorum } from './EtcdGroup.tsx';
export { EtcdMemberCard } from './EtcdMemberCard.tsx';
export { ReplicaCard } from './ReplicaCard.tsx';
export { ServerLinks } from './ServerLinks.tsx';
