import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import { manifestSolution, type ManifestSolution, type SolutionRequest } from './manifest/solution.ts';

export const job: Job<SolutionRequest, ManifestSolution | null> = manifestSolution;
