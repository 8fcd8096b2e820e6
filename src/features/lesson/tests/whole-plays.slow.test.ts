import { courseFiles, playFiles } from './play-files.ts';

// Besides the solutions, this plays other answers and fakes, and times the waiting.
playFiles(courseFiles);
