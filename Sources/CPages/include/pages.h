// Text files that are part of the program, as C strings in UTF-8.

const unsigned char *_Nonnull muster_status_page(void);
const unsigned char *_Nonnull muster_api_description(void);
const unsigned char *_Nonnull muster_history_page(void);
