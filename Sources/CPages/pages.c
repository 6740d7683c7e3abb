#include "pages.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

const unsigned char *muster_status_page(void) {
    static const unsigned char text[] = {
#embed "../Sidecar/Page/status.html" suffix(, 0)
    };
    return text;
}

const unsigned char *muster_api_description(void) {
    static const unsigned char text[] = {
#embed "../Sidecar/Page/openapi.json" suffix(, 0)
    };
    return text;
}

const unsigned char *muster_history_page(void) {
    static const unsigned char text[] = {
#embed "../Simulator/History/history.html" suffix(, 0)
    };
    return text;
}
