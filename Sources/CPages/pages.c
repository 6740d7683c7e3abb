#include "pages.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

const unsigned char *muster_api_description(void) {
    static const unsigned char text[] = {
#embed "../Sidecar/Page/openapi.json" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_status_page(void) {
    static const unsigned char text[] = {
#embed "Web/status/page.html" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_status_style(void) {
    static const unsigned char text[] = {
#embed "Web/shared/base.css" suffix(,)
#embed "Web/shared/picture.css" suffix(,)
#embed "Web/status/status.css" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_status_script(void) {
    static const unsigned char text[] = {
#embed "Web/shared/common.js" suffix(,)
#embed "Web/shared/picture.js" suffix(,)
#embed "Web/status/health.js" suffix(,)
#embed "Web/status/cluster.js" suffix(,)
#embed "Web/status/moves.js" suffix(,)
#embed "Web/status/partitions.js" suffix(,)
#embed "Web/status/main.js" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_replay_page(void) {
    static const unsigned char text[] = {
#embed "Web/replay/page.html" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_replay_style(void) {
    static const unsigned char text[] = {
#embed "Web/shared/base.css" suffix(,)
#embed "Web/shared/picture.css" suffix(,)
#embed "Web/replay/replay.css" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_replay_script(void) {
    static const unsigned char text[] = {
#embed "Web/shared/common.js" suffix(,)
#embed "Web/shared/picture.js" suffix(,)
#embed "Web/replay/tracks.js" suffix(,)
#embed "Web/replay/player.js" suffix(,)
#embed "Web/replay/timeline.js" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_inspection_style(void) {
    static const unsigned char text[] = {
#embed "Web/shared/base.css" suffix(,)
#embed "Web/shared/picture.css" suffix(,)
#embed "Web/inspection/inspection.css" suffix(,)
        0
    };
    return text;
}

const unsigned char *muster_inspection_script(void) {
    static const unsigned char text[] = {
#embed "Web/shared/common.js" suffix(,)
#embed "Web/shared/picture.js" suffix(,)
#embed "Web/inspection/inspection.js" suffix(,)
        0
    };
    return text;
}
