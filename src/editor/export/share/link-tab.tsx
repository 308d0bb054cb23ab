import { useMemo, useState } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";
import { usedImageIds } from "#src/core/design/images.ts";
import { designName, recordName } from "#src/core/design/names.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { formatCount } from "#src/core/util/format.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { proposalState, storeOpenDesign } from "#src/editor/session/proposal-state.ts";
import { showLogos } from "#src/editor/shared/components/use-logo.ts";
import { RemoteSetupLink } from "#src/editor/shared/public-link.tsx";
import { useSharedDesign } from "#src/editor/shared/shared-design.ts";
import {
  isLocalhost,
  parseBaseUrl,
  persistTeamUrl,
  readTeamUrl,
  useConfiguredUrl,
} from "#src/editor/shared/team-url.ts";
import { useDiagram, useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { linkLimits, packDesign, withLoad, withoutNotes } from "#src/io/share-link/link.ts";
import { sharedHash } from "#src/io/share-link/shared-hash.ts";
import { escapeXml } from "#src/io/svg/svg-text.ts";
import { DiagramPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { copyHandler, ShareButtons } from "./share-buttons.tsx";
import { useWording } from "./use-wording.ts";

export function LinkTab() {
  const stored = useSharedDesign();
  const proposalId = useSession((state) => state.proposalId);
  // These views include an open view that isn't saved.
  const { views, shown } = useDiagram();
  const [viewId, setViewId] = useState(shown?.view.id ?? "");
  const [withNotes, setWithNotes] = useState(true);
  const [enteredUrl, setEnteredUrl] = useState(readTeamUrl);
  const configuredUrl = useConfiguredUrl();
  const design = useMemo(() => {
    const whole = withViews(stored, proposalId, views);
    return withNotes ? whole : withoutNotes(whole);
  }, [stored, proposalId, views, withNotes]);
  const opened = useMemo(() => proposalState(design, proposalId).design, [design, proposalId]);
  const { wording, isPending, problem } = useWording(design);
  const isSketch = !useSession(shouldShowMetrics);
  const packed = useMemo(
    () => (hasImages(design) ? null : packDesign(design, viewId, wording, isSketch, proposalId)),
    [design, viewId, wording, isSketch, proposalId],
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
      <DiagramPreview design={diagramOf(opened, opened.views.get(viewId))} stored={design} withVerdict />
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
      {isPending ? (
        <p>Creating the link…</p>
      ) : fitsInLink ? (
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
          Send the design file or the report instead{withNotes ? ", or exclude the notes" : ""}.
        </Banner>
      )}
      <div className={styles["options"]}>
        {views.size > 0 && (
          <SelectField
            label="Opens on"
            value={viewId}
            options={optionsById(views.values(), recordName, mainViewName)}
            onChange={setViewId}
          />
        )}
        <SwitchField label="Include notes and rationale" checked={withNotes} onChange={setWithNotes} />
      </div>
      <ShareButtons
        note={problem ?? "The link contains the whole design. Nothing is stored on a server."}
        disabled={!fitsInLink || isPending === true}
        handlers={{
          "Copy embed code": copyHandler(embedCode, "the embed code"),
          "Copy link": copyHandler(link, "the link"),
        }}
      />
    </>
  );
}

const hasImages = (design: Design): boolean => usedImageIds(design).some((id) => design.images.has(id));

/** Replaces the views of the open proposal, or else of the current design. */
function withViews(stored: Design, proposalId: string | null, views: Design["views"]): Design {
  const design = pruneViews({ ...proposalState(stored, proposalId).design, views });
  return valueOrNull(storeOpenDesign(stored, { design, proposalId })) ?? stored;
}

function LongLinkWarning({ length }: { readonly length: number }) {
  const fitsInChat = length <= linkLimits.chats;
  return (
    <Banner tone="near" title={`${fitsInChat ? "Email" : "Email and chat"} might truncate this link`}>
      It has {formatCount(length)} characters. Paste it into a {fitsInChat ? "chat" : "document"}, or send the design
      file.
    </Banner>
  );
}
