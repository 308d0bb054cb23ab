import type { PatternTable } from "../../import/collections.ts";
import type { SupportRole } from "../../import/evidence.ts";
import { commandOf, type Workload } from "./workload.ts";

export interface Program {
  /** Absent for a language runtime, which can run a server or a worker. */
  readonly kind?: string;
  readonly product?: string;

  /** True if the command only has a word such as "worker". */
  readonly isVague?: true;
  readonly isStatic?: true;
}

/** Matches an executable with any path, but not a flag or a file that's named after it. */
const runs = (names: string): RegExp => new RegExp(`(?:^|[\\s/"';&])(?:${names})(?:[\\s"';]|$)`);
const server = (product: string): Program => ({ kind: "service", product });
/** The application's module can also be named "worker". */
const celeryWorker = /\bcelery\b.*(?<! -A| --app) worker\b|celery-?worker/;

/** The first match wins, so servers precede the runtimes that start them. */
const programs: PatternTable<Program> = [
  [celeryWorker, { kind: "worker", product: "Celery" }],
  [/\bcelery\b.* beat\b|celery-?beat/, { kind: "task-scheduler", product: "Celery beat" }],
  [/\bsidekiq\b/, { kind: "worker", product: "Sidekiq" }],
  [runs("uvicorn|hypercorn|daphne|fastapi (?:run|dev)|\\S{0,40}Uvicorn\\w*Worker"), server("Uvicorn")],
  [runs("gunicorn"), server("Gunicorn")],
  [runs("uwsgi"), server("uWSGI")],
  [runs("runserver(?:_plus)?"), server("Django")],
  [runs("flask (?:\\S+ ){0,4}run"), server("Flask")],
  [runs("waitress-serve"), server("Python")],
  [runs("puma"), server("Puma")],
  [runs("unicorn(?:_rails)?"), server("Unicorn")],
  [runs("rails s(?:erver)?|rackup|passenger start"), server("Ruby")],
  [runs("php-fpm[\\d.]*"), { kind: "web-server", product: "PHP-FPM" }],
  [runs("artisan (?:serve|octane:\\w+)"), server("Laravel")],
  [runs("catalina\\.sh"), { kind: "web-server", product: "Tomcat" }],
  [runs("next (?:start|dev)"), server("Next.js")],
  [/(?:^|airflow )(?:webserver|api-server|run web)(?: |$)/, { kind: "service" }],
  [runs("phx\\.server"), server("Phoenix")],
  // A job library also starts its scheduler, so only its worker's command outranks that word.
  [
    /^(?!.*\b(?:rq ?| )worker\b)(?:.*[ /:])?(?:schedule:(?:work|run)|(?:\w+-|rq)?scheduler|crond?|supercronic)(?:\.\w+)?(?: |$)/s,
    { kind: "task-scheduler" },
  ],
  [
    /\b(?:rq ?worker|dramatiq|huey|arq|taskiq|resque|good_job|solid_queue|queue:(?:work|listen)|horizon|messenger:consume|jobs:work)\b/,
    { kind: "worker" },
  ],
  [/(?:^|[ /:._])(?:(?:task|\w+-)?worker|(?:\w+-)?consumer?)(?:\.\w+)?(?: |$)/, { kind: "worker", isVague: true }],
  [
    runs("http[-.]server|serve -s|(?:npx|ng) serve|vite|react-scripts start|file-server"),
    { kind: "web-server", isStatic: true },
  ],
  [runs("nginx -g|nginx-entrypoint\\S*"), { product: "NGINX" }],
  [runs("node|nodemon|pm2-runtime|tsx|ts-node|npm|yarn|pnpm"), { product: "Node.js" }],
  [runs("java|mvnw?|gradlew?"), { product: "Java" }],
  [runs("dotnet"), { product: "ASP.NET" }],
  [runs("python[\\d.]*"), { product: "Python" }],
  [runs("ruby"), { product: "Ruby" }],
  [runs("go run"), { product: "Go" }],
];

/** Identifies what a workload's command runs. */
export function findProgram(workload: Workload): Program {
  const command = commandOf(workload)
    .text.slice(0, 1000)
    .replace(/\binstall [^&;\n]*/g, "");
  // A runtime in an earlier step only runs a setup script.
  const lastStep =
    command
      .trim()
      .split(/&&|;(?=\s+\w)|\n/)
      .at(-1) ?? "";
  return programs.find(([pattern, { kind }]) => pattern.test(kind === undefined ? lastStep : command))?.[1] ?? {};
}

const migrationCommands =
  /(?:\b(?:db:)?migrate(?: (?:deploy|up|--[\w-]+))*|upgrade head|\bdb (?:upgrade|init|seed)|db:(?:seed|prepare|setup))["' ]*$/;
/** Matches only the last step, because a server can start after a build or next to it. */
const assetCommands =
  /^(?!.*(?:concurrently|run-[ps]\b|run-all|[^&]& )).*\b(?:(?:build|watch)[:-](?:js|css|assets)|(?:css|sass|assets):(?:build|watch)|(?:tailwindcss|esbuild|sass|postcss|webpack|rollup|vite build) [^&;\n]*--watch|(?:gulp|grunt|mix) watch|tailwindcss:watch)\b[^&;\n]*$/s;

/** Identifies a command that starts no server. The command itself can contain secrets, so the graph can't have it. */
export function findTask(workload: Workload): SupportRole | undefined {
  if (workload.kind || workload.ports.length > 0) return undefined;
  const command = commandOf(workload).text;
  if (assetCommands.test(command.trim().slice(-200))) return "assets";
  return migrationCommands.test(command.slice(-100)) ? "oneTime" : undefined;
}
