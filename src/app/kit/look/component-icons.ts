import { Cloud, Cog, Compass, Database, RefreshCw, Scaling, Terminal, Waypoints, type LucideIcon } from 'lucide-react';

const ICONS: Readonly<Record<string, LucideIcon>> = {
  'kube-apiserver': Waypoints,
  'kube-scheduler': Compass,
  'kube-controller-manager': RefreshCw,
  etcd: Database,
  'cloud-controller-manager': Cloud,
  'cluster-autoscaler': Scaling,
  kubectl: Terminal,
};

/** The icon that a component has in every view. */
export const componentIcon = (component: string): LucideIcon => ICONS[component] ?? Cog;
