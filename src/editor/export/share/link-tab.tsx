import { useMemo, useState } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import { formatCount } from "#src/core/util/format.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { proposalState, storeOpenDesign } from "#src/editor/session/proposal-state.ts";
import { showLogos } from "#src/editor/shared/components/use-logo.ts";
import { RemoteSetupLink } from "#src/editor/shared/public-link.tsx";
import { linkExtrasIn, shareExtrasSlice } from "#src/editor/shared/shared-design.ts";
import {
  isLocalhost,
  parseBaseUrl,
  persistTeamUrl,
  readTeamUrl,
  useConfiguredUrl,
} from "#src/editor/shared/team-url.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDiagram, useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { sharedContents } from "#src/io/outgoing-design.ts";
import { linkLimits, packLink, withLoad } from "#src/io/share-link/link.ts";
import { sharedHash } from "#src/io/share-link/shared-hash.ts";
import { escapeXml } from "#src/io/svg/svg-text.ts";
import { ExtraSwitch } from "./extra-switch.tsx";
import { DiagramPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { copyHandler, ShareButtons } from "./share-buttons.tsx";
import { useViewChoice } from "./use-view-choice.tsx";

export function LinkTab() {
  const stored = useSession((state) => state.stored);
  const proposalId = useSession((state) => state.proposalId);
  // These views include an open view that isn't saved.
  const { views } = useDiagram();
  const [[diagram], viewField] = useViewChoice(false);
  const viewId = diagram?.shown?.view.id ?? "";
  const extras = useUi(shareExtrasSlice);
  const [enteredUrl, setEnteredUrl] = useState(readTeamUrl);
  const configuredUrl = useConfiguredUrl();
  const whole = useMemo(() => withViews(stored, proposalId, views), [stored, proposalId, views]);
  const choices = useMemo(
    () => ({ proposalId, viewId, include: linkExtrasIn(extras, viewId !== "") }),
    [proposalId, viewId, extras],
  );
  const design = useMemo(() => sharedContents(whole, { type: "link", ...choices }), [whole, choices]);
  const opened = useMemo(() => proposalState(design, proposalId).design, [design, proposalId]);
  const showsMetrics = useSession(shouldShowMetrics);
  const isCropped = viewId !== "" && !choices.include.includes("views");
  const isSketch = isCropped || !showsMetrics;
  // Metrics come from the whole design, so a link to one view has none.
  const hiddenLabel = showsMetrics ? "Include hidden components and metrics" : "Include hidden components";
  const packed = useMemo(
    () => (design.images.size > 0 ? null : packLink(whole, { ...choices, isSketch })),
    [design, whole, choices, isSketch],
  );
  const load = useLoad();
  const data = packed === null || isSketch ? packed : withLoad(packed, load);
  const teamBaseUrl = configuredUrl ?? parseBaseUrl(enteredUrl);
  const baseUrl = teamBaseUrl ?? new URL(".", location.href).href;
  const link = `${baseUrl}${sharedHash}${data}`;
  const embedCode = `<iframe src="${escapeXml(baseUrl)}embed.html${showLogos.isOn() ? "" : "?logos=off"}#${data}" title="${escapeXml(designName(design))}" width="800" height="560" style="border:0"></iframe>`;
  const fitsInLink = data !== null && link.length <= linkLimits.documents;
  return (
    <>
      <DiagramPreview
        design={diagramOf(opened, opened.views.get(viewId))}
        stored={design}
        isSketch={isSketch}
        withVerdict
      />
      {isLocalhost && configuredUrl === null && (
        <TextField
          label="Your team's Plimsoll URL"
          placeholder="plimsoll.example.com"
          hint={
            teamBaseUrl === null ? (
              <>
                Without a team URL, the link works only for people who run Plimsoll locally. <RemoteSetupLink />
              </>
            ) : (
              "Saved in this browser."
            )
          }
          value={enteredUrl}
          onCommit={(text) => {
            setEnteredUrl(text);
            persistTeamUrl(text);
          }}
        />
      )}
      {fitsInLink ? (
        <>
          <input
            className={styles["link"]}
            aria-label="Share link"
            readOnly
            value={link}
            onFocus={({ target }) => target.select()}
          />
          {link.length > linkLimits.mail && <LongLinkWarning length={link.length} />}
        </>
      ) : (
        <Banner
          tone="near"
          title={data === null ? "Links can't include images" : "This design is too large for a link"}
        >
          Send an image or a report instead{extras.includes("notes") ? ", or exclude the notes" : ""}.
        </Banner>
      )}
      <div className={styles["options"]}>
        {viewField}
        {viewId === "" && views.size > 0 && <ExtraSwitch extra="views" label="Include views" />}
        {viewId !== "" && <ExtraSwitch extra="hidden" label={hiddenLabel} />}
        <ExtraSwitch extra="notes" label="Include notes, descriptions, and rationale" />
      </div>
      <ShareButtons
        note={`The link has ${isCropped ? "only this view" : "every component, with its settings"}. Nothing is stored on a server.`}
        disabled={!fitsInLink}
        handlers={{
          "Copy embed code": copyHandler(embedCode, "the embed code"),
          "Copy link": copyHandler(link, "the link"),
        }}
      />
    </>
  );
}

/** Replaces the views of the open proposal, or else of the current design. */
function withViews(stored: Design, proposalId: string | null, views: Design["views"]): Design {
  const design = pruneViews({ ...proposalState(stored, proposalId).design, views });
  return valueOrNull(storeOpenDesign(stored, { design, proposalId })) ?? stored;
}

function LongLinkWarning({ length }: { readonly length: number }) {
  const fitsInChat = length <= linkLimits.chats;
  return (
    <Banner tone="near" title={`${fitsInChat ? "Email" : "Email and chat"} might truncate this link`}>
      It has {formatCount(length)} characters. Paste it into a {fitsInChat ? "chat" : "document"}, or send a report.
    </Banner>
  );
}
